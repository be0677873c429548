package io.althing.chaos.bench;

import io.althing.audit.entry.RolloutSubjects;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.NodeFiles.Place;
import io.althing.codec.Codecs;
import io.althing.files.Trees;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.GenesisFiles;
import io.althing.raft.FirstSnapshot;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Lineage;
import io.althing.registry.Table;
import io.althing.registry.TagText;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.rocks.RocksKeyValue;
import io.althing.search.AuditIndex;
import io.althing.store.Applier;
import io.althing.store.LogRecord;
import io.althing.store.StoredAudit;
import io.althing.store.kv.KeyValue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Three nodes that hold a {@link Population}. Its commands are applied once, by a node's own code but without Raft and HTTP. Each run's nodes
 * begin with that state as their snapshot, like restored ones, and with its audit index.
 */
final class FilledCluster {
    static final int PORTS = 2 * NodeFiles.REGIONS.size();
    private static final int BATCH = 256;
    private static final String AUDIT_INDEX = "audit-index";

    private final Codecs codecs = Codecs.create();
    private final List<LogRecord> pending = new ArrayList<>();
    private final Applier applier;
    private final NodeId node;

    private FilledCluster(KeyValue state, NodeId node) {
        this.applier = new Applier(state, new Registry((key, statement, signature) -> false), codecs);
        this.node = node;
    }

    /** Fills the directory unless an earlier run has, and gives nodes that have not started. */
    static NodeFiles prepare(Path home, Population population, int port, Consumer<String> progress)
            throws IOException, ConfigException {
        List<Place> seeds = new ArrayList<>();
        for (String region : NodeFiles.REGIONS) {
            int own = port + 2 * seeds.size();
            seeds.add(new Place(region + "-1", region, home.resolve(region + "-1"), "127.0.0.1:" + own,
                    URI.create("http://127.0.0.1:" + (own + 1)), Map.of()));
        }
        Path token = home.resolve("token");
        if (!Files.exists(token)) {
            Trees.delete(home);
            NodeFiles fresh = NodeFiles.fresh(home, NodeFiles.Wire.TLS, seeds);
            try (var state = RocksKeyValue.open(home.resolve("filled"))) {
                new FilledCluster(state, new NodeId(seeds.getFirst().name()))
                        .fill(GenesisFiles.read(home.resolve("genesis.json")), population, progress);
                progress.accept("compacting");
                state.compact();
            }
            Files.writeString(token, fresh.adminToken());
        }
        List<Member> voters = seeds.stream()
                .map(seed -> new Member(new NodeId(seed.name()), new Region(seed.region()),
                        HostPort.parse(seed.peer())))
                .toList();
        progress.accept("indexing the audit log");
        try (var state = RocksKeyValue.open(home.resolve("filled"));
                var index = RocksKeyValue.open(home.resolve(AUDIT_INDEX))) {
            Applier filled = new FilledCluster(state, voters.getFirst().node()).applier;
            new AuditIndex(new StoredAudit(() -> filled), RolloutSubjects.NONE, index, System::nanoTime).catchUp();
            for (Place seed : seeds) {
                Trees.delete(seed.data());
                FirstSnapshot.write(seed.data(), state, voters);
                index.checkpoint(seed.data().resolve(AUDIT_INDEX));
            }
        }
        return new NodeFiles(home, Files.readString(token), NodeFiles.Wire.TLS, seeds);
    }

    private void fill(Genesis genesis, Population population, Consumer<String> progress) {
        add(population.created(0), new Command.FormCluster(genesis, Optional.of(FeatureLevel.ofBuild())));
        for (int model = 0; model < population.models(); model++) {
            add(population.created(model), new CatalogCommand.AddModel(new ModelName(population.name(model)),
                    Optional.empty(), "", "bench", List.of(new TagText(Population.MODEL_TAG, population.tag(model)))));
        }
        population.allVersions().forEach(version -> {
            if (version.place() % 50_000 == 0) {
                progress.accept("filling althing: " + version.place() + " of " + population.versions() + " versions");
            }
            add(version.created(), registration(version));
            if (version.number() == 1) {
                add(version.created(), new Command.MoveAlias(new ModelName(version.model()),
                        new AliasName(Population.ALIAS), new VersionId("1")));
            }
        });
        apply();
    }

    /** What the registry makes of MLflow's request. */
    private static Command registration(Population.Version version) {
        return new CatalogCommand.AddVersion(new ModelName(version.model()), Optional.empty(), "", List.of(),
                IoSchema.EMPTY,
                new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(version.run()),
                        Optional.empty(), new TreeMap<>()),
                new TreeMap<>(), new Origin(Optional.of(version.source()), Optional.empty(), Optional.empty(),
                        Optional.empty(), Optional.of(Sha256.of(version.source()))),
                List.of(new TagText(Population.VERSION_TAG, version.tag())));
    }

    private void add(Instant time, Command command) {
        long index = applier.appliedIndex() + pending.size() + 1;
        boolean forms = command instanceof Command.FormCluster;
        var actor = new Actor("bench", forms ? Actor.Kind.NODE : Actor.Kind.PERSON, Optional.empty(),
                List.of(forms ? Actor.Role.NODE : Actor.Role.OPERATOR), "token", Optional.empty());
        pending.add(new LogRecord(index, time, codecs.proposals().encode(new Proposal(Table.ordinal(index), actor, node,
                Optional.of(0L).filter(none -> command instanceof Command.MoveAlias), command))));
        if (pending.size() == BATCH) {
            apply();
        }
    }

    private void apply() {
        applier.apply(pending).forEach(result -> result.orElseThrow().receipt().rejection().ifPresent(why -> {
            throw new IllegalStateException("the registry refuses the benchmark's data: " + why.detail());
        }));
        pending.clear();
    }
}
