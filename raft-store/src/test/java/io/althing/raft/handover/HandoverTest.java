package io.althing.raft.handover;

import static io.althing.raft.RaftTestCluster.PATIENCE;
import static io.althing.raft.RaftTestCluster.await;
import static io.althing.raft.RaftTestCluster.get;
import static io.althing.raft.handover.HandedOver.assertWhole;
import static io.althing.raft.handover.ReleasedCluster.AP;
import static io.althing.raft.handover.ReleasedCluster.CODECS;
import static io.althing.raft.handover.ReleasedCluster.EU;
import static io.althing.raft.handover.ReleasedCluster.US;
import static io.althing.raft.handover.ReleasedCluster.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.files.Trees;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.member.AdminFailure;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.FeatureLevel;
import io.althing.registry.rules.Registry;
import io.althing.store.Ed25519Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandoverTest {
    private final Path root;
    private final ReleasedCluster cluster;

    HandoverTest(@TempDir Path root) throws IOException {
        this.root = ReleasedCluster.unpack(root);
        this.cluster = new ReleasedCluster(root);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private long handedOverAt(Member member) {
        return cluster.store(member).audit().entries(256, 1000).stream().map(CODECS.entries()::read)
                .filter(entry -> entry.actor().id().equals("hand-over")).findFirst().orElseThrow().at().index();
    }

    private JraftStore leader() {
        await("a leader", () -> VOTERS.stream().anyMatch(voter -> cluster.store(voter).status().leads()));
        return VOTERS.stream().map(cluster::store)
                .max((a, b) -> Boolean.compare(a.status().leads(), b.status().leads()))
                .orElseThrow();
    }

    @Test
    void all_go_on_from_the_furthest_state_also_after_a_restart() throws IOException {
        cluster.run(VOTERS);
        assertWhole(cluster, VOTERS);
        assertThat(handedOverAt(AP)).isEqualTo(1729);

        cluster.close();
        cluster.run(VOTERS);
        assertWhole(cluster, VOTERS);
    }

    @Test
    void a_new_member_gets_the_converted_state_and_no_old_entry() throws IOException {
        // eu-west has its whole log
        cluster.run(VOTERS);
        if (!leader().equals(cluster.store(EU))) {
            await("eu-west to lead", () -> leader().raft().transferLeadership(EU.node())
                    .handle((_, _) -> cluster.store(EU).status().leads()).join());
        }
        cluster.run(List.of(cluster.joiner));
        get(leader().raft().addLearner(cluster.joiner));
        assertWhole(cluster, List.of(US, cluster.joiner));
    }

    @Test
    void a_lost_voter_that_was_behind_may_return() throws IOException {
        cluster.declareLost(AP);
        cluster.run(List.of(US, EU));
        assertWhole(cluster, List.of(US, EU));

        cluster.run(List.of(AP));
        assertWhole(cluster, VOTERS);
    }

    /** As after a loss of power, eu-west has entries in its log that its state lacks. */
    @Test
    void what_only_a_lost_voter_had_applied_comes_from_the_log_and_that_voter_cannot_return() throws IOException {
        Trees.delete(ReleasedCluster.data(root, EU).resolve("state"));
        cluster.declareLost(US);
        cluster.run(List.of(EU, AP));
        assertThat(handedOverAt(EU)).isEqualTo(1687);
        await("the log's tail", () -> cluster.store(AP).status().appliedIndex() >= 1729);
        assertThat(cluster.store(AP).audit().size()).isGreaterThan(ReleasedCluster.AUDIT_SIZE);

        assertThat(cluster.start(US)).failsWithin(PATIENCE).withThrowableThat()
                .withCauseInstanceOf(StartRefused.class).withMessageContaining("has applied the log up to entry 1729");
        assertThat(cluster.isSealed(US)).isFalse();
    }

    @Test
    void a_node_changes_nothing_beside_an_older_build_and_goes_on_when_all_are_new() throws IOException {
        var older = new Registry(new Ed25519Check(), 45);
        get(CompletableFuture.allOf(cluster.start(US, older), cluster.start(EU, older)));
        CompletableFuture<Void> waiting = cluster.start(AP);
        get(cluster.store(US).raft().readIndex(PATIENCE));
        assertThat(waiting).isNotDone();
        assertThat(cluster.store(AP).status().appliedIndex()).isEqualTo(1687);
        assertThat(cluster.isSealed(AP)).isFalse();
        await("ap-south to ask the others", () -> cluster.paused(AP).isPresent());
        assertThat(cluster.paused(AP)).as("paused while the others can decide").contains(false);

        cluster.stop(US);
        cluster.stop(EU);
        cluster.run(List.of(US, EU));
        assertWhole(cluster, VOTERS);
    }

    @Test
    void the_registry_is_paused_as_long_as_a_majority_waits() throws IOException {
        var _ = cluster.start(US);
        var _ = cluster.start(EU);
        await("the pause", () -> cluster.paused(US).orElse(false) && cluster.paused(EU).orElse(false));

        cluster.stop(EU);
        await("us-east to be alone", () -> !cluster.paused(US).orElseThrow());

        cluster.run(List.of(EU, AP));
        assertThat(VOTERS).allSatisfy(voter -> assertThat(cluster.paused(voter)).contains(false));
    }

    @Test
    void a_build_of_other_rules_is_not_added() throws IOException {
        cluster.run(VOTERS);
        int next = FeatureLevel.ofBuild() + 1;
        CompletableFuture<Void> waiting = cluster.start(cluster.joiner, new Registry(new Ed25519Check(), next));
        await("the refusal", () -> leader().raft().addLearner(cluster.joiner)
                .handle((_, failure) -> failure != null && failure.getCause() instanceof AdminFailure refusal
                        && String.valueOf(refusal.getMessage()).contains("it runs a build with rules " + next))
                .join());
        assertThat(waiting).isNotDone();
        assertThat(leader().status().members()).hasSize(3);
    }
}
