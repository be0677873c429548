package io.althing.artifacts;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.store.Consistency;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets one version's artifacts onto this node and tells the registry. */
public final class Confirmation {
    private static final Logger LOG = LoggerFactory.getLogger(Confirmation.class);
    /** So long `register` waits by default, also for a version that newer ones have pushed out of the retention. */
    private static final Duration AWAITED = Duration.ofHours(1);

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

    /** Those of the versions that this region is to keep and whose files this node lacks or has not confirmed. */
    Stream<ArtifactReplicator.Key> unfinished(RegistryState state, Stream<ModelVersion> versions) {
        return versions.filter(version -> !version.artifacts().isEmpty())
                .filter(version -> !version.verifiedIn().contains(reporter.region())
                        || !KeptVersions.isWhole(version, this::holds))
                .filter(wanted(state))
                .map(version -> new ArtifactReplicator.Key(version.model(), version.version()));
    }

    boolean holds(Sha256 digest) {
        return store.size(digest).isPresent();
    }

    private Predicate<ModelVersion> wanted(RegistryState state) {
        Instant now = InstantSource.system().instant();
        var kept = new KeptVersions(state, reporter.region(), now);
        return version -> (!version.ready() && version.createdAt().isAfter(now.minus(AWAITED))) || kept.keeps(version);
    }

    /** One try; true if there is nothing left to do. Blocks. */
    boolean attempt(ArtifactReplicator.Key key, Duration timeout, Runnable idle)
            throws IOException, InterruptedException {
        try {
            Optional<ModelVersion> version = registry
                    .read(new Consistency.Local(),
                            state -> state.get(Table.VERSIONS, Table.key(key.model(), key.version())))
                    .join().value();
            if (version.isEmpty() || version.get().artifacts().isEmpty() || isForgotten(version.get())) {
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
            whole &= holds(artifact.digest()) || sources.fetch(store, artifact, idle);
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
        return registry.read(new Consistency.Local(), state -> !wanted(state).test(version)).join().value();
    }

    private boolean confirm(ModelVersion version, Duration timeout) {
        var command = new Command.ConfirmArtifacts(version.model(), version.version(), reporter.region());
        Receipt receipt = registry.propose(reporter.says("confirm", version, command), timeout).join();
        if (receipt.accepted()) {
            LOG.info("Confirmed the artifacts of version {} of {}", version.version(), version.model());
        }
        receipt.rejection()
                .filter(why -> !(why instanceof Rejection.NotFound))
                .filter(why -> !(why instanceof Rejection.NotNow now && now.rule().equals("already-verified")))
                .ifPresent(why -> LOG.warn("version {} of model {} cannot be confirmed: {}", version.version(),
                        version.model(), why.detail()));
        return true;
    }

    /** One try to get recorded requests that a policy names; true if this node has them or no policy names them any more. Blocks. */
    boolean fetch(Sha256 dataset) throws IOException, InterruptedException {
        return holds(dataset)
                || registry.read(new Consistency.Local(), state -> Datasets.named(state).noneMatch(dataset::equals))
                        .join().value()
                || fetch(dataset, () -> {});
    }

    /** One try to get a stored file's bytes; true if this node has them or the path names them no more. Blocks. */
    boolean fetch(String path, Sha256 digest, Runnable idle) throws IOException, InterruptedException {
        return registry.read(new Consistency.Local(), state -> state.get(Table.FILES, path)).join().value()
                .filter(file -> file.digest().equals(digest)).isEmpty() || store.findToName(digest).isPresent()
                || fetch(digest, idle);
    }

    boolean fetch(Sha256 digest, Runnable idle) throws InterruptedException {
        return sources.fetch(store, new Artifact("file", "bytes", digest, 0), idle);
    }
}
