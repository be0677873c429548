package io.althing.artifacts;

import io.althing.registry.Actor;
import io.althing.registry.Artifact;
import io.althing.registry.Command;
import io.althing.registry.FeatureLevel;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.NodeId;
import io.althing.registry.Proposal;
import io.althing.registry.Region;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Sha256;
import io.althing.registry.Table;
import io.althing.registry.rules.Retention;
import io.althing.store.Consistency;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets one version's artifacts onto this node and tells the registry. */
public final class Confirmation {
    private static final Logger LOG = LoggerFactory.getLogger(Confirmation.class);

    private final RegistryStore registry;
    private final ArtifactStore store;
    private final Reporter reporter;
    private final ArtifactSources sources;
    /** Losses that were reported, with the members of that time: another node of the region may hold the files and confirm them again. */
    private final Map<ArtifactReplicator.Key, List<StoreStatus.MemberStatus>> reported = new ConcurrentHashMap<>();

    /** In whose name a node confirms. */
    public record Reporter(Region region, NodeId node) {
        Actor actor() {
            return new Actor("node-" + node, Actor.Kind.NODE, Optional.of(region), List.of(Actor.Role.NODE), "node",
                    Optional.empty());
        }

        /** The region's word about a version, named so that repeating it about the same revision does nothing twice. */
        Proposal says(String act, ModelVersion version, Command command) {
            String about = region + "/" + version.model() + "/" + version.version() + "/" + version.revision();
            return new Proposal(act + "-" + Sha256.of(about), actor(), node, Optional.empty(), command);
        }
    }

    Confirmation(RegistryStore registry, ArtifactStore store, Reporter reporter, ArtifactSources sources) {
        this.registry = registry;
        this.store = store;
        this.reporter = reporter;
        this.sources = sources;
    }

    /** Versions that this region is to keep and whose files this node lacks or has not confirmed. */
    List<ArtifactReplicator.Key> unfinished() throws IOException {
        Set<Sha256> held = store.held();
        return registry
                .read(new Consistency.Local(),
                        state -> KeptVersions.unfinished(state, reporter.region(), InstantSource.system().instant(),
                                held))
                .join().value().stream().map(version -> new ArtifactReplicator.Key(version.model(), version.version()))
                .toList();
    }

    /** The model's versions that the region's policy has it keep no more. */
    private List<ModelVersion> forgotten(RegistryState state, ModelName model) {
        return Retention.forgettable(state, reporter.region(), model, InstantSource.system().instant());
    }

    /** One try; true if there is nothing left to do. Blocks. */
    boolean attempt(ArtifactReplicator.Key key, Duration timeout, Runnable idle)
            throws IOException, InterruptedException {
        try {
            Optional<ModelVersion> version = registry
                    .read(new Consistency.Local(),
                            state -> state.get(Table.VERSIONS, Table.key(key.model(), key.version())))
                    .join().value();
            if (version.isEmpty() || isForgotten(version.get())) {
                return true;
            }
            if (!fetchAll(version.get(), idle)) {
                reportLoss(key, version.get(), timeout);
                return false;
            }
            reported.remove(key);
            return version.get().verifiedIn().contains(reporter.region()) || confirm(version.get(), timeout);
        } catch (CompletionException e) {
            LOG.warn("cannot confirm version {} of model {} now ({}); trying again", key.version(), key.model(),
                    String.valueOf(e.getCause()));
            return false;
        }
    }

    /** Goes on past a lost file. Dates change only once all are here, since {@link Scrub} reads a file again for each new date. */
    private boolean fetchAll(ModelVersion version, Runnable idle) throws IOException, InterruptedException {
        boolean whole = true;
        for (Artifact artifact : version.artifacts()) {
            whole &= store.find(artifact.digest()).isPresent() || sources.fetch(store, artifact, idle);
        }
        for (Artifact artifact : version.artifacts()) {
            whole = whole && store.findToName(artifact.digest()).isPresent();
        }
        return whole;
    }

    private void reportLoss(ArtifactReplicator.Key key, ModelVersion version, Duration timeout) {
        StoreStatus status = registry.status();
        boolean joined = status.members().stream().anyMatch(member -> member.node().equals(status.node()));
        if (joined && version.verifiedIn().contains(reporter.region())
                && status.levels().agreed() >= FeatureLevel.REGIONS
                && !status.members().equals(reported.get(key))) {
            LOG.error(
                    "this node lacks files of {} {}, and no other node gives them; if none has them: althing artifact put FILE",
                    key.model(), key.version());
            registry.propose(reporter.says("lose", version,
                    new Command.ReportArtifactsLost(key.model(), key.version(), reporter.region())), timeout).join();
            reported.put(key, status.members());
        }
    }

    private boolean isForgotten(ModelVersion version) {
        return registry.read(new Consistency.Local(), state -> forgotten(state, version.model())).join().value()
                .contains(version);
    }

    private boolean confirm(ModelVersion version, Duration timeout) {
        var command = new Command.ConfirmArtifacts(version.model(), version.version(), reporter.region());
        Receipt receipt = registry.propose(reporter.says("confirm", version, command), timeout).join();
        if (receipt.accepted()) {
            LOG.info("Confirmed the artifacts of version {} of {}", version.version(), version.model());
        }
        receipt.rejection()
                .filter(why -> !(why instanceof Rejection.NotNow now && now.rule().equals("already-verified")))
                .ifPresent(why -> LOG.warn("version {} of model {} cannot be confirmed: {}", version.version(),
                        version.model(), why.detail()));
        return true;
    }

    /** One try to get recorded requests that a policy names; true if this node has them or no policy names them any more. Blocks. */
    boolean fetch(Sha256 dataset) throws IOException, InterruptedException {
        return store.find(dataset).isPresent()
                || registry.read(new Consistency.Local(), state -> Datasets.named(state).noneMatch(dataset::equals))
                        .join().value()
                || sources.fetch(store, new Artifact("dataset", "jsonl", dataset, 0));
    }
}
