package io.althing.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.page.Words;
import io.althing.registry.CanaryShare;
import io.althing.registry.Papers;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.search.AuditIndex;
import io.althing.search.StateSubjects;
import io.althing.store.MemoryStore;
import io.althing.store.kv.MemoryKeyValue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SuccessRatesTest {
    private static final ModelName FRAUD = new ModelName("fraud");

    private final Town town = Town.serving(SuccessRatesTest::monitoredWithoutApproval,
            g -> new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), 2, g.policyQuorum(), g.rollbackVote()));

    private static RegionPolicy monitoredWithoutApproval(RegionPolicy policy) {
        return policy.with(new RegionPolicy.Gates(0, 60_000, List.of()))
                .with(new RegionPolicy.Monitoring(0, 86_400_000));
    }

    /** All that the town did happens at noon, and is looked at a minute later. */
    private List<String> rollbacks(Optional<ModelName> model) {
        return rollbacks(model, Duration.ofMinutes(1));
    }

    private List<String> rollbacks(Optional<ModelName> model, Duration later) {
        return rates(model, later).stream().filter(rate -> rate.region().isEmpty())
                .map(rate -> rate.model() + " " + rate.rollbacks().good() + " of " + rate.rollbacks().all()).toList();
    }

    private List<String> rollouts() {
        return rates(Optional.empty(), Duration.ofMinutes(1)).stream()
                .map(rate -> rate.region().map(Region::value).orElse("all") + " " + rate.rollouts().good() + " of "
                        + rate.rollouts().all())
                .toList();
    }

    private List<SuccessRate> rates(Optional<ModelName> model, Duration later) {
        return asked(later, history -> history.success(model, Town.NOON.minusSeconds(1)));
    }

    private <T> T asked(Duration later, Function<History, T> question) {
        var registry = new Registry((key, statement, signature) -> true);
        try (var store = new MemoryStore(new NodeId("node-a"), registry, Codecs.create(),
                InstantSource.fixed(Town.NOON))) {
            town.asked().forEach(proposal -> store.propose(proposal, Duration.ofSeconds(5)).join());
            var search = new AuditIndex(store.audit(), new StateSubjects(store), new MemoryKeyValue(),
                    System::nanoTime);
            return question.apply(new History(store, search, InstantSource.fixed(Town.NOON.plus(later))));
        }
    }

    private RolloutId rolledBackInAp() {
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        return rollout;
    }

    @Test
    void a_rollback_that_a_region_never_confirms_has_failed() {
        rolledBackInAp();
        assertThat(rollbacks(Optional.empty())).containsExactly("digits 0 of 1");
    }

    @Test
    void a_rollback_has_failed_if_the_region_does_not_say_in_time_whether_users_recovered() {
        RolloutId rollout = rolledBackInAp();
        town.confirmAll();
        assertThat(rollbacks(Optional.empty())).containsExactly("digits 0 of 0");
        while (town.rollout(rollout).state() != Rollout.State.ESCALATED) {
            town.passes(500);
        }
        assertThat(rollbacks(Optional.empty())).containsExactly("digits 0 of 1");
    }

    @Test
    void a_rollback_whose_watch_the_next_rollout_ends_has_not_failed() {
        rolledBackInAp();
        town.confirmAll();
        town.rollout(Town.V3);
        assertThat(rollbacks(Optional.empty())).containsExactly("digits 0 of 0");
    }

    @Test
    void a_rollback_that_is_not_confirmed_has_failed_although_the_next_rollout_begins() {
        rolledBackInAp();
        town.rollout(Town.V3);
        assertThat(rollbacks(Optional.empty())).containsExactly("digits 0 of 1");
    }

    @Test
    void a_hold_that_takes_one_models_canary_back_counts_for_no_other_model() {
        town.does(Town.OPERATOR, new Command.CreateModel(FRAUD, "", "olga"));
        List.of(Town.V1, Town.V2).forEach(this::fraudInAp);
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "maintenance"));
        town.confirmAll();
        confirmFraud(Town.AP);
        assertThat(rollbacks(Optional.of(Town.DIGITS))).containsExactly("digits 0 of 0");
        assertThat(rollbacks(Optional.of(FRAUD))).containsExactly("fraud 1 of 1");
    }

    @Test
    void a_region_that_went_back_alone_and_says_nothing_of_its_users_has_failed() {
        town.advance(town.rollout(Town.V2), Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
        town.confirmAll();
        assertThat(rollbacks(Optional.empty(), Duration.ofSeconds(2))).containsExactly("digits 0 of 0");
        assertThat(rollbacks(Optional.empty(), Duration.ofDays(1))).containsExactly("digits 0 of 1");
    }

    @Test
    void a_vote_counts_also_where_it_takes_the_version_from_regions_outside_its_rollout() {
        RolloutId first = town.rollout(Town.V2, Town.AP, Town.US);
        List.of(Town.AP, Town.US).forEach(region -> town.promote(first, region));
        RolloutId late = town.rollout(Town.V2, Town.EU);
        town.advance(late, Town.EU);
        town.confirmAll();
        town.does(Town.agent(Town.EU), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), late, Town.EU));
        List.of(Town.EU, Town.US).forEach(town::confirm);
        town.does(Town.agent(Town.EU), new Command.ReportRecovery(late, Town.EU, true, "well", Town.signed(Town.EU)));
        assertThat(rollbacks(Optional.empty())).containsExactly("digits 2 of 3");
    }

    @Test
    void a_rate_just_below_its_aim_does_not_read_as_the_aim() {
        var count = new SuccessRate.Count(397, 399);
        assertThat(SuccessRate.of(Town.DIGITS, Optional.empty(), count, count).rollouts().words())
                .isEqualTo("397 of 399 (99.49 %), aim 99.5 % missed");
    }

    @Test
    void a_first_version_has_not_succeeded_in_a_region_that_confirms_it_only_after_the_rollout_has_ended() {
        town.does(Town.OPERATOR, new Command.CreateModel(FRAUD, "", "olga"));
        RolloutId rollout = fraudIn(Town.V1, List.of(Town.AP, Town.EU));
        confirmFraud(Town.AP);
        while (!town.rollout(rollout).state().ended()) {
            town.passes(10_000);
        }
        confirmFraud(Town.EU);
        assertThat(rates(Optional.of(FRAUD), Duration.ofDays(1)))
                .extracting(rate -> rate.region().map(Region::value).orElse("all") + " " + rate.rollouts().good())
                .containsExactly("all 0", "ap-south 1", "eu-west 0");
    }

    @Test
    void a_rollout_in_which_a_region_finds_harm_late_has_not_succeeded_as_a_whole() {
        RolloutId rollout = town.rollout(Town.V2, Town.AP, Town.US);
        List.of(Town.AP, Town.US).forEach(region -> town.promote(rollout, region));
        town.rollout(Town.V3, Town.EU);
        assertThat(town.rollout(rollout).state()).isEqualTo(Rollout.State.SUCCEEDED);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.US));
        assertThat(rollouts()).containsExactly("all 2 of 2", "ap-south 2 of 2", "eu-west 1 of 1", "us-east 2 of 2");
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));
        assertThat(rollouts()).containsExactly("all 1 of 2", "ap-south 1 of 2", "eu-west 1 of 1", "us-east 2 of 2");
    }

    @Test
    void late_harm_counts_although_a_person_has_rolled_the_version_back_meanwhile() {
        RolloutId rollout = town.rollout(Town.V2, Town.AP, Town.US);
        List.of(Town.AP, Town.US).forEach(region -> town.promote(rollout, region));
        town.rollout(Town.V3, Town.EU);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.does(Town.agent(Town.US), Papers.alone(Town.US, rollout, 1, false));
        town.does(Town.agent(Town.AP), Papers.alone(Town.AP, rollout, 1, true));
        assertThat(rollouts()).containsExactly("all 1 of 2", "ap-south 1 of 2", "eu-west 1 of 1", "us-east 2 of 2");
    }

    @Test
    void a_way_back_is_not_told_as_brought_by_the_rollout_of_another_model_that_the_same_hold_promotes() {
        town.does(Town.OPERATOR, new Command.CreateModel(FRAUD, "", "olga"));
        fraudInAp(Town.V2);
        RolloutId fraud = fraudIn(Town.V1, List.of(Town.AP));
        confirmFraud(Town.AP);
        while (town.part(fraud, Town.AP).open()) {
            town.passes(2_000);
            town.passed(fraud, Town.AP, true);
            town.advance(fraud, Town.AP);
            confirmFraud(Town.AP);
        }
        RolloutId digits = town.rollout(Town.V2, Town.AP);
        town.promote(digits, Town.AP);
        town.does(Town.OPERATOR, new Command.CallRollbackVote(digits, "doubts"));
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "maintenance"));
        town.confirmAll();
        List<Period> served = asked(Duration.ZERO, history -> history.periods(Town.DIGITS, Town.NOON));
        assertThat(served).filteredOn(period -> period.region().equals(Town.AP)).singleElement()
                .extracting(Period::version, Period::rollout).containsExactly(Town.V1, Optional.empty());
    }

    private void fraudInAp(VersionId version) {
        fraudIn(version, List.of(Town.AP));
        confirmFraud(Town.AP);
    }

    private RolloutId fraudIn(VersionId version, List<Region> regions) {
        Command.RegisterVersion like = Town.version(version);
        town.does(Town.OPERATOR, new Command.RegisterVersion(FRAUD, version, "", like.artifacts(), like.ioSchema(),
                like.lineage(), like.metrics()));
        Town.REGIONS.forEach(in -> town.does(Town.node(in), new Command.ConfirmArtifacts(FRAUD, version, in)));
        var rollout = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(rollout, FRAUD, version, regions, "better"));
        regions.forEach(region -> town.advance(rollout, region));
        return rollout;
    }

    private void confirmFraud(Region region) {
        ServingTarget target = town.state().get(Table.TARGETS, Table.key(FRAUD, region)).orElseThrow();
        town.does(Town.agent(region), new Command.ReportActual(FRAUD, region,
                new ServingTarget.Actual(target.index(), target.stable(),
                        target.canary().map(CanaryShare::version),
                        target.canary().map(CanaryShare::live).orElse(0), Town.NOON),
                "", Town.signed(region)));
    }

    @Test
    void a_stop_in_a_region_that_has_not_begun_is_no_rollback() {
        town.rollout(Town.V2);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "retired"));
        assertThat(Words.ofEntry(town.last())).isNotEmpty().noneMatch(line -> line.contains("eu-west rolled back"));
        town.confirmAll();
        assertThat(rollbacks(Optional.empty())).containsExactly("digits 0 of 0");
    }
}
