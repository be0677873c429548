package io.althing.node;

import io.althing.raft.LeadershipListener;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.store.Consistency;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes genesis as the log's first act, whichever node leads first. */
final class ClusterBootstrap implements LeadershipListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);

    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final Genesis genesis;
    private final NodeId node;
    private final CompletableFuture<JraftStore> store = new CompletableFuture<>();

    ClusterBootstrap(Genesis genesis, NodeId node) {
        this.genesis = genesis;
        this.node = node;
    }

    /** Says which store to write to. */
    void watch(JraftStore registry) {
        store.complete(registry);
    }

    @Override
    public void leading(long term) {
        LOG.info("{} leads in term {}", node, term);
        store.join().read(new Consistency.Local(), state -> state.get(Table.GENESIS, Table.ONLY).isPresent())
                .thenAccept(formed -> {
                    if (!formed.value()) {
                        form(store.join(), term);
                    }
                }).exceptionally(stopping -> {
                    LOG.info("{} became leader while it was stopping: {}", node, stopping.getMessage());
                    return null;
                });
    }

    /** Tries again as long as this node leads in the term: nothing else can be written before. */
    private void form(JraftStore registry, long term) {
        var _ = registry.proposeInTerm(proposal(), term)
                .whenComplete((receipt, failure) -> {
                    if (failure == null) {
                        LOG.info("cluster {} is formed at index {}: {}", genesis.clusterId(), receipt.index(),
                                genesis.seeds());
                    } else if (registry.status().leads() && registry.status().term() == term) {
                        LOG.warn("cluster {} is not formed yet ({}); trying again", genesis.clusterId(),
                                failure.getMessage());
                        LATER.execute(() -> form(registry, term));
                    } else {
                        LOG.warn("cluster {} is not formed yet ({}); the next leader will", genesis.clusterId(),
                                failure.getMessage());
                    }
                });
    }

    private Proposal proposal() {
        var actor = new Actor("node-" + node, Actor.Kind.NODE, Optional.empty(), List.of(Actor.Role.NODE), "node",
                Optional.empty());
        return new Proposal("form/" + genesis.clusterId(), actor, node, Optional.empty(),
                new Command.FormCluster(genesis, Optional.of(FeatureLevel.ofBuild())));
    }

    @Override
    public void stopped(long term) {
        LOG.info("{} no longer leads in term {}", node, term);
    }
}
