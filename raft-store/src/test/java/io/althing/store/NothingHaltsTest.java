package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.althing.codec.Codecs;
import io.althing.registry.Clock;
import io.althing.registry.Deadline;
import io.althing.registry.Papers;
import io.althing.registry.RegionEvidence;
import io.althing.registry.Rejection;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.store.kv.MemoryKeyValue;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a caller can ask is answered, never left to end a node. */
class NothingHaltsTest {
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAA90");
    private static final RollbackVoteId ROLLBACK_VOTE = new RollbackVoteId("01JAAAAAAAAAAAAAAAAAAAAA91");
    private final Twins town = new Twins();

    /** A town in which v1 serves and v2 is ap-south's canary. */
    private void canary() {
        Town story = Town.serving();
        story.asked().forEach(town::apply);
        town.does(Town.OPERATOR, new Command.RequestRollout(ROLLOUT, Town.DIGITS, Town.V2, List.of(), ""));
        long revision = town.state().get(Table.ROLLOUTS, ROLLOUT.value()).orElseThrow().revision();
        town.apply(new Proposal("approve", Town.APPROVER, new NodeId("node-a"), Optional.of(revision),
                new Command.ApproveRollout(ROLLOUT, Command.ApprovalMeaning.APPROVE, "")));
        town.does(Town.CONTROLLER, new Command.AdvanceRegion(ROLLOUT, Town.AP, 0));
    }

    private static Command.OpenRollbackVote failedAnalysis(RegionEvidence evidence) {
        return new Command.OpenRollbackVote(ROLLBACK_VOTE, ROLLOUT, Town.AP, evidence, "accuracy fell",
                Blob.of(new byte[]{1}),
                new JournalRef("journal-1", 1), Town.signed(Town.AP));
    }

    private static RegionEvidence evidence(int metrics, BigDecimal share) {
        RegionEvidence one = Papers.evidence(1, 4.7);
        RegionEvidence.Metric m = one.metrics().getFirst();
        var metric = new RegionEvidence.Metric(m.name(), m.kind(), m.boundary(), share, m.components(), m.canary(),
                m.stable());
        return new RegionEvidence(1, one.rollback(), one.promote(), Collections.nCopies(metrics, metric));
    }

    private static void names(Rejection rejection, String field, String bound) {
        assertThat(rejection).isInstanceOfSatisfying(Rejection.InvalidField.class, r -> {
            assertThat(r.field()).isEqualTo(field);
            assertThat(r.detail()).contains(bound);
        });
    }

    @Test
    void an_expected_revision_beyond_what_json_keeps_is_refused_by_name() {
        town.does(Town.node(Town.AP), new Command.FormCluster(Town.genesis()));
        Applier.Result receipt = town.apply(new Proposal("one", Town.OPERATOR, new NodeId("node-a"),
                Optional.of(999_999_999_999_999_999L), new Command.CreateModel(new ModelName("x"), "", "olga")));
        names(((Outcome.Rejected) receipt.outcome()).rejection(), "expectedRevision", "9007199254740991");
        town.does(Town.OPERATOR, new Command.CreateModel(new ModelName("x"), "", "olga"));
    }

    @Test
    void a_report_for_an_index_that_no_log_has_is_refused() {
        canary();
        for (long index : new long[]{Long.MIN_VALUE, -1, Long.MAX_VALUE}) {
            Rejection why = town.refused(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP,
                    new ServingTarget.Actual(index, Optional.of(Town.V1), Optional.empty(), 0, Instant.EPOCH),
                    "", Town.signed(Town.AP)));
            assertThat(why).isNotEqualTo(Evaluator.IMPOSSIBLE);
        }
    }

    @Test
    void a_metric_s_share_that_overflows_the_tally_is_refused() {
        canary();
        names(town.refused(Town.agent(Town.AP), failedAnalysis(evidence(1, new BigDecimal("9223372036854.775808")))),
                "evidence.metrics[0].share", "at most 1");
        town.does(Town.agent(Town.AP), failedAnalysis(evidence(1, BigDecimal.ONE)));
    }

    @Test
    void evidence_with_thousands_of_metrics_is_refused_at_once() {
        canary();
        for (int metrics : new int[]{1_600, 7_000}) {
            Command.OpenRollbackVote heavy = failedAnalysis(evidence(metrics, BigDecimal.ONE));
            assertTimeoutPreemptively(Duration.ofSeconds(30), () -> names(town.refused(Town.agent(Town.AP), heavy),
                    "evidence.metrics", "at most 32 items"));
        }
    }

    @Test
    void a_global_policy_with_fewer_than_no_untrusted_regions_is_refused() {
        Town.withModel().asked().forEach(town::apply);
        GlobalPolicy usual = Papers.global().policy();
        GlobalPolicy.RollbackVoteRules b = usual.rollbackVote();
        var rules = new GlobalPolicy.RollbackVoteRules(b.quorum(), new TreeMap<>(), List.of(), b.alpha(), b.alphaVote(),
                b.deadlineMillis(), b.onSilence(), -1);
        names(town.refused(Town.ADMIN, new Command.ProposeGlobalPolicy(new GlobalPolicy(usual.waves(),
                usual.barrier(), usual.bakeMillis(), 1, usual.policyQuorum(), rules), Blob.of(new byte[]{2}))),
                "spec.rollbackVote.untrustedRegions", "from 0");
    }

    @Test
    void a_deadline_that_cannot_be_settled_is_given_up_and_time_goes_on() {
        Town.serving().asked().forEach(town::apply);
        town.put(Table.DEADLINES, "0", new Deadline(0, Deadline.Kind.CANDIDATE, "no number"));
        long before = town.state().get(Table.CLOCK, Table.ONLY).map(Clock::agreedMillis).orElse(0L);
        town.does(Town.CONTROLLER, new Command.Tick(500));
        assertThat(town.state().get(Table.CLOCK, Table.ONLY)).map(Clock::agreedMillis).contains(before + 500);
    }

    @Test
    void bytes_that_are_no_request_are_passed_over_and_the_next_request_counts() {
        town.does(Town.node(Town.AP), new Command.FormCluster(Town.genesis()));
        for (byte[] bytes : List.of(new byte[]{}, new byte[]{1, 2, 3}, new byte[100_000])) {
            assertThat(town.apply(bytes).outcome()).isInstanceOf(Outcome.Rejected.class);
        }
        town.does(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
    }

    @Test
    void callers_whose_names_hold_a_slash_do_not_meet_in_their_request_ids() {
        Town.formed().asked().forEach(town::apply);
        Actor one = Town.person("team/a", Actor.Role.OPERATOR);
        Actor other = Town.person("team", Actor.Role.OPERATOR);
        var node = new NodeId("node-a");
        Applier.Result first = town.apply(new Proposal("b", one, node, Optional.empty(),
                new Command.CreateModel(new ModelName("one"), "", "")));
        Applier.Result second = town.apply(new Proposal("a/b", other, node, Optional.empty(),
                new Command.CreateModel(new ModelName("two"), "", "")));
        assertThat(first.outcome()).isInstanceOf(Outcome.Accepted.class);
        assertThat(second.outcome()).isInstanceOf(Outcome.Accepted.class);
    }

    @Test
    void a_replica_that_stopped_before_an_entry_goes_on_with_the_same_data() {
        var values = new MemoryKeyValue();
        Codecs codecs = Codecs.create();
        Twins.applier(values).apply(List.of(record(codecs, 1, Optional.empty(), new Command.FormCluster(Town.genesis()),
                Town.node(Town.AP))));
        // the entry at which an earlier build ended, at every start anew
        Applier now = Twins.applier(values);
        LogRecord deadly = record(codecs, 2, Optional.of(999_999_999_999_999_999L),
                new Command.CreateModel(new ModelName("x"), "", "olga"), Town.OPERATOR);
        assertThat(now.apply(List.of(deadly)).getFirst().orElseThrow().outcome())
                .isInstanceOf(Outcome.Rejected.class);
        assertThat(now.appliedIndex()).isEqualTo(2);
    }

    private static LogRecord record(Codecs codecs, long index, Optional<Long> revision, Command command, Actor actor) {
        return new LogRecord(index, Instant.parse("2026-01-01T00:00:00Z"), codecs.proposals()
                .encode(new Proposal("request-" + index, actor, new NodeId("node-a"), revision, command)));
    }
}
