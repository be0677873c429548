package io.althing.raft.member;

import static io.althing.raft.RaftTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.RaftTestCluster;
import io.althing.raft.formation.Member;
import io.althing.registry.values.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterClockTest {
    private static final long THREE_DAYS = Duration.ofDays(3).toMillis();

    private long wall = 1_000_000_000;
    private long nanos;
    private final ClusterClock clock = new ClusterClock(() -> Instant.ofEpochMilli(wall), () -> nanos);

    private void pass(Duration time) {
        wall += time.toMillis();
        nanos += time.toNanos();
    }

    @Test
    void a_clock_that_most_others_contradict_is_corrected_by_theirs() {
        clock.compared(List.of(-THREE_DAYS, -THREE_DAYS + 40), 3);
        pass(Duration.ofSeconds(2));

        assertThat(clock.millis()).isBetween(wall - THREE_DAYS, wall - THREE_DAYS + 40);
        assertThat(clock.ahead()).isBetween(Duration.ofDays(3).minusMillis(40), Duration.ofDays(3));

        wall -= THREE_DAYS;
        clock.compared(List.of(3L, -5L), 3);
        assertThat(clock.millis()).isEqualTo(wall);
        assertThat(clock.ahead()).isZero();
    }

    @Test
    void one_clock_that_is_wrong_elsewhere_changes_nothing() {
        clock.compared(List.of(THREE_DAYS, 20L), 3);
        assertThat(clock.millis()).isEqualTo(wall);
        clock.compared(List.of(THREE_DAYS), 3);
        assertThat(clock.millis()).isEqualTo(wall);
    }

    @Test
    void a_clock_that_is_behind_is_not_followed_when_a_right_one_falls_silent() {
        clock.compared(List.of(-THREE_DAYS, 0L), 3);
        clock.compared(List.of(-THREE_DAYS), 3);

        assertThat(clock.millis()).isEqualTo(wall);
        assertThat(clock.ahead()).isZero();
    }

    @Test
    void most_of_those_that_answer_are_not_followed_unless_they_are_most_members() {
        clock.compared(List.of(THREE_DAYS, THREE_DAYS), 4);
        assertThat(clock.millis()).isEqualTo(wall);
        clock.compared(List.of(THREE_DAYS, THREE_DAYS), 5);
        assertThat(clock.millis()).isEqualTo(wall);
        clock.compared(List.of(THREE_DAYS, THREE_DAYS, THREE_DAYS), 5);
        assertThat(clock.millis()).isEqualTo(wall + THREE_DAYS);
    }

    @Test
    void of_two_members_whose_clocks_drift_apart_the_earlier_counts() {
        clock.compared(List.of(0L), 2);
        clock.compared(List.of(-11_000L), 2);

        assertThat(clock.millis()).isEqualTo(wall - 11_000);
    }

    @Test
    void a_corrected_clock_stays_so_beside_one_with_the_same_error_until_both_are_set() {
        clock.compared(List.of(-THREE_DAYS, -THREE_DAYS, -THREE_DAYS, 0L), 5);
        clock.compared(List.of(-THREE_DAYS, 0L), 5);
        assertThat(clock.millis()).isEqualTo(wall - THREE_DAYS);

        wall -= THREE_DAYS;
        clock.compared(List.of(0L, 0L), 5);
        assertThat(clock.millis()).isEqualTo(wall);
        assertThat(clock.ahead()).isZero();
    }

    @Test
    void a_leap_is_not_followed_before_others_have_made_it_too() {
        clock.compared(List.of(0L, 0L), 3);
        pass(Duration.ofSeconds(1));
        wall += THREE_DAYS;

        assertThat(clock.millis()).isEqualTo(wall - THREE_DAYS);
        clock.compared(List.of(), 3);
        assertThat(clock.millis()).isEqualTo(wall - THREE_DAYS);
        clock.compared(List.of(0L, -THREE_DAYS), 3);
        assertThat(clock.millis()).isEqualTo(wall);
    }

    @Test
    void a_leap_during_a_comparison_is_noticed_and_a_long_wait_is_none() {
        BooleanSupplier leapt = clock.watchForLeap();
        pass(Duration.ofMinutes(1));
        assertThat(leapt.getAsBoolean()).isFalse();
        wall += THREE_DAYS;
        assertThat(leapt.getAsBoolean()).isTrue();
    }

    @Test
    void the_first_answers_count_only_until_a_comparison_has_ended() {
        clock.heard(List.of(-THREE_DAYS), 5);
        assertThat(clock.unchecked()).isTrue();
        clock.heard(List.of(-THREE_DAYS), 3);
        assertThat(clock.millis()).isEqualTo(wall - THREE_DAYS);

        clock.compared(List.of(-THREE_DAYS, 0L), 3);
        clock.heard(List.of(-THREE_DAYS), 3);
        assertThat(clock.millis()).isEqualTo(wall);
    }

    @Test
    @Tag("long")
    void a_silent_learner_does_not_keep_a_quorum_from_comparing_clocks(@TempDir Path dir) {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            Member learner = RaftTestCluster.member("n4");
            cluster.start(learner);
            RaftTestCluster.get(cluster.node(cluster.awaitLeader()).addLearner(learner));
            long index = cluster.put("n1", "r1", "a", "1").index();
            await("n1 to know the learner", () -> cluster.node("n1").status().positions().applied() >= index);
            Stream.of("n4", "n3", "n1").forEach(cluster::stop);

            cluster.clock(() -> Instant.now().plus(Duration.ofDays(3))).start("n1");

            await("the clocks to be compared", () -> cluster.node("n1").clockAhead().toHours() >= 71);
        }
    }

    @Test
    @Tag("long")
    void a_node_that_joins_while_a_voter_is_down_does_not_take_its_own_clock_for_checked(@TempDir Path dir) {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startSteady()) {
            String leader = cluster.awaitLeader();
            Member joiner = RaftTestCluster.member("n4");
            cluster.clock(() -> Instant.now().plus(Duration.ofDays(3))).start(joiner);
            cluster.stop(cluster.awaitFollower());
            RaftTestCluster.get(cluster.node(leader).addLearner(joiner));
            RaftTestCluster.get(cluster.node(leader).makeVoter(joiner.node()));

            await("the clocks to be compared", () -> cluster.node("n4").clockAhead().toHours() >= 71);
        }
    }

    @Test
    void a_node_alone_goes_by_its_own_clock() {
        clock.compared(List.of(), 1);
        wall += 5_000;
        assertThat(clock.millis()).isEqualTo(wall);
    }

    @Test
    @Tag("long")
    void a_node_whose_clock_is_days_ahead_leads_only_while_no_other_can(@TempDir Path dir) {
        try (RaftTestCluster cluster = RaftTestCluster.of(3, dir).startAll()) {
            String wrong = cluster.awaitFollower();
            cluster.stop(wrong);
            cluster.clock(() -> Instant.now().plus(Duration.ofDays(3))).start(wrong);
            await("the clocks to be compared", () -> cluster.node(wrong).clockAhead().toHours() >= 71);
            List<String> right = Stream.of("n1", "n2", "n3").filter(name -> !name.equals(wrong)).toList();
            String leader = cluster.awaitLeader().equals(right.getLast()) ? right.getLast() : right.getFirst();
            String behind = right.get(1 - right.indexOf(leader));
            cluster.stop(behind);
            cluster.clock(InstantSource.system()).start(behind);
            await("a transfer to be refused", () -> cluster.node(behind).transferLeadership(new NodeId(wrong))
                    .handle((done, failure) -> String.valueOf(failure)).join().contains("ms ahead of the majority's"));

            cluster.stop(behind);
            cluster.put(leader, "r1", "a", "1");
            cluster.stop(leader);
            cluster.start(behind);
            cluster.put(wrong, "r2", "a", "2");

            await("leadership to be handed over", () -> cluster.awaitLeader().equals(behind));
            await("both writes", () -> cluster.machine(behind).applied().size() >= 2);
            assertThat(cluster.machine(behind).applied().getLast().stamp())
                    .isBefore(Instant.now().plus(Duration.ofMinutes(1)));
        }
    }
}
