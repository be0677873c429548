package io.althing.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.codec.Codecs;
import io.althing.registry.Papers;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.search.AuditIndex;
import io.althing.search.AuditSearch;
import io.althing.search.StateSubjects;
import io.althing.store.Consistency;
import io.althing.store.MemoryStore;
import io.althing.store.kv.MemoryKeyValue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A model with many rollouts: what is told of it costs what it shows. */
class LongHistoryTest {
    private static final long STEP = 10;

    private final Town town = Town.serving();
    private final List<RolloutId> rollouts = new ArrayList<>();
    private final AtomicLong millis = new AtomicLong();
    private final InstantSource clock = () -> Town.NOON.plusMillis(millis.get());
    @AutoClose
    private final MemoryStore store = new MemoryStore(new NodeId("node-a"),
            new Registry((key, statement, signature) -> true), Codecs.create(), clock);
    private final AuditSearch index = new AuditIndex(store.audit(), new StateSubjects(store), new MemoryKeyValue(),
            System::nanoTime);
    private final AtomicLong read = new AtomicLong();
    private final History history = new History(store, query -> {
        AuditSearch.Page page = index.find(query);
        read.addAndGet(page.entries().size());
        return page;
    }, clock);
    private int proposed;

    /** Every third version is rolled back after it has reached everybody. */
    private void lives(int versions) {
        for (int i = 0; i < versions; i++) {
            var version = new VersionId("r" + rollouts.size());
            town.does(Town.OPERATOR, Town.version(version));
            Town.REGIONS.forEach(
                    region -> town.asks(Town.node(region), Optional.empty(),
                            new Command.ConfirmArtifacts(Town.DIGITS, version, region)));
            rollouts.add(town.live(version));
            if (rollouts.size() % 3 == 0) {
                town.does(Town.OPERATOR, town.rollback(Optional.of(version)));
                town.confirmAll();
            }
        }
        logged();
    }

    private void logged() {
        for (; proposed < town.asked().size(); proposed++) {
            millis.addAndGet(STEP);
            store.propose(town.asked().get(proposed), Duration.ofSeconds(5)).join();
        }
    }

    private long entriesRead(Runnable question) {
        read.set(0);
        question.run();
        return read.get();
    }

    private void passes(Duration time) {
        logged();
        millis.addAndGet(time.toMillis());
        town.at(clock.instant());
    }

    private RolloutId abortedInAp() {
        RolloutId aborted = town.rollout(Town.V2);
        town.advance(aborted, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, new Command.AbortRollout(aborted, "a typo"));
        return aborted;
    }

    private Postmortem postmortem(RolloutId id) {
        logged();
        return history.postmortem(
                store.read(new Consistency.Local(), state -> RolloutRows.of(state, id)).join().value().orElseThrow());
    }

    @Test
    void the_postmortem_of_an_old_rollout_reads_no_more_after_later_rollouts() {
        lives(3);
        RolloutId first = rollouts.getFirst();
        Postmortem told = postmortem(first);
        long early = entriesRead(() -> postmortem(first));
        lives(9);

        assertThat(entriesRead(() -> postmortem(first))).isLessThan(early * 3 / 2);
        assertThat(postmortem(first)).as("its version has not served since").isEqualTo(told);
    }

    @Test
    void the_postmortem_of_an_old_rollout_reads_hardly_more_after_its_version_was_rolled_out_again() {
        RolloutId aborted = abortedInAp();
        town.confirmAll();
        lives(6);
        long before = entriesRead(() -> postmortem(aborted));
        town.live(Town.V2);

        assertThat(entriesRead(() -> postmortem(aborted))).isLessThan(before * 3 / 2);
    }

    @Test
    void success_rates_read_no_steps_and_no_reports_of_rollouts_that_went_well() {
        lives(2);

        assertThat(entriesRead(() -> assertThat(history.success(Optional.empty(), Town.NOON).getFirst().rollouts()
                .good()).isEqualTo(3))).as("three rollouts began and ended").isLessThanOrEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"1000, 1", "1001, 0"})
    void a_rollback_succeeds_if_it_is_confirmed_within_a_second(long after, long good) {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
        passes(Duration.ofMillis(after - STEP));
        town.confirm(Town.AP);
        passes(Duration.ofSeconds(1));

        assertThat(history.success(Optional.empty(), Town.NOON).getFirst().rollbacks())
                .extracting(SuccessRate.Rate::good, SuccessRate.Rate::all).containsExactly(good, 1L);
    }

    @Test
    void users_of_a_second_try_do_not_count_for_the_first_although_its_abort_was_never_confirmed() {
        RolloutId aborted = abortedInAp();
        RolloutId again = town.live(Town.V2);

        assertThat(postmortem(aborted).exposure().orElseThrow()).satisfies(had -> {
            assertThat(had.to()).isPresent();
            assertThat(had.highestWeightBasisPoints()).isEqualTo(1_000);
        });
        assertThat(history.periods(Town.DIGITS, clock.instant())).hasSize(3)
                .allMatch(period -> period.rollout().equals(Optional.of(again)));
    }

    @Test
    void a_postmortem_tells_how_long_users_had_the_version_again_after_the_next_was_rolled_back() {
        RolloutId rollout = town.live(Town.V2);
        town.live(Town.V3);
        passes(Duration.ofHours(1));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        town.confirmAll();
        passes(Duration.ofHours(24));

        assertThat(postmortem(rollout).summary().getLast())
                .contains("users in ap-south, eu-west, us-east have had v2 again").endsWith("for 24 h");
    }

    @Test
    void a_postmortem_tells_that_the_vote_of_a_later_rollout_took_its_version_back() {
        RolloutId first = town.rollout(Town.V2, Town.AP, Town.US);
        List.of(Town.AP, Town.US).forEach(region -> town.promote(first, region));
        RolloutId late = town.rollout(Town.V2, Town.EU);
        town.advance(late, Town.EU);
        town.confirmAll();
        town.does(Town.agent(Town.EU), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), late, Town.EU));
        town.confirmAll();

        Postmortem told = postmortem(first);
        assertThat(told.summary().getLast()).startsWith("The vote of a later rollout rolled v2 back");
        assertThat(told.timeline()).flatExtracting(Happened::what).containsSubsequence("rollback vote: rollback",
                "us-east serves v1");
        assertThat(postmortem(late).summary()).hasSize(3);
    }

    @Test
    void a_postmortem_tells_of_harm_and_a_stop_after_the_end() {
        RolloutId rollout = town.live(Town.V2);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "enough"));
        town.confirmAll();

        assertThat(postmortem(rollout).summary()).anyMatch(said -> said.startsWith("v2 was quarantined"))
                .anyMatch(said -> said.startsWith("olga stopped digits"));
    }

    @Test
    void a_postmortem_tells_of_a_rollback_of_its_version_that_no_region_served_any_more() {
        RolloutId rollout = town.live(Town.V2);
        town.live(Town.V3);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));

        assertThat(postmortem(rollout).summary().getLast()).startsWith("olga rolled v2 back");
    }

    @Test
    void the_newest_periods_and_those_of_an_instant_are_those_of_the_whole_history_and_cost_less() {
        lives(18);
        List<Period> all = history.periods(Town.DIGITS, periods -> false);

        for (int size : List.of(1, 10, 40)) {
            List<Period> newest = history.periods(Town.DIGITS, periods -> periods.size() >= size);
            assertThat(newest).hasSizeGreaterThanOrEqualTo(size).isEqualTo(all.subList(0, newest.size()));
        }
        long five = entriesRead(() -> history.periods(Town.DIGITS, periods -> periods.size() >= 5));
        assertThat(five).isLessThan(store.audit().size() / 4);

        List<LogEntry> log = new EntryReader(index).all(EntryFilter.ALL);
        Map<RolloutId, Rollout> rows = store.read(new Consistency.Local(), state -> state.all(Table.ROLLOUTS, ""))
                .join().value().stream().collect(Collectors.toMap(Rollout::id, rollout -> rollout));
        for (long fifth = 1; fifth <= 5; fifth++) {
            Instant at = Town.NOON.plusMillis(millis.get() * fifth / 5);
            assertThat(entriesRead(() -> assertThat(history.periods(Town.DIGITS, at))
                    .isEqualTo(Periods.at(at, Town.DIGITS, log, rows)))).isLessThan(store.audit().size() / 4);
        }
    }

    @Test
    void the_newest_periods_cost_less_than_all_although_a_region_follows_after_a_long_time() {
        for (int i = 0; i < 40; i++) {
            RolloutId rollout = town.rollout(i % 2 == 0 ? Town.V2 : Town.V3, Town.AP);
            town.promote(rollout, Town.AP);
        }
        town.live(Town.V2);
        logged();
        List<Period> all = history.periods(Town.DIGITS, periods -> false);

        assertThat(entriesRead(() -> assertThat(history.periods(Town.DIGITS, periods -> periods.size() >= 5))
                .startsWith(all.subList(0, 5).toArray(Period[]::new)))).isLessThan(store.audit().size() / 3);
    }

    @Test
    void the_newest_entries_are_found_behind_empty_pages_of_a_node_without_an_index() {
        logged();
        var unindexed = new History(store, query -> query.start().isEmpty()
                ? new AuditSearch.Page(List.of(), Optional.of(store.audit().size() - 1))
                : index.find(query), clock);
        assertThat(unindexed.newest(EntryFilter.ALL.with(EntryField.ACTION, "register-version"), 2))
                .flatExtracting(entry -> Happened.of(entry).what())
                .containsExactly("digits v3 registered", "digits v2 registered");
    }

    @Test
    void users_who_had_the_version_before_a_rollout_do_not_count_as_its_users() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId second = town.rollout(Town.V2);
        town.promote(second, Town.AP);
        town.advance(second, Town.US);
        town.confirmAll();
        town.does(Town.OPERATOR, new Command.AbortRollout(second, "complaints"));
        town.confirmAll();
        assertThat(postmortem(second).summary()).contains("Users had v2 for 0 s, at most 10 % of a region's users,"
                + " apart from those in ap-south, who had it before this rollout");
    }

    @Test
    void users_of_a_canary_that_becomes_the_way_back_count_as_its_rollouts() {
        town.live(Town.V2);
        town.live(Town.V3);
        RolloutId again = town.rollout(Town.V2);
        town.advance(again, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        town.confirmAll();
        assertThat(postmortem(again).exposure()).isPresent();
        assertThat(postmortem(again).summary()).noneMatch(sentence -> sentence.contains("apart from"));
    }

    @Test
    void a_postmortem_names_the_region_that_has_to_keep_a_version_that_was_rolled_back_everywhere() {
        RolloutId rollout = town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.EU));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        assertThat(postmortem(rollout).summary().getLast())
                .endsWith("in ap-south, us-east, but it was still served in eu-west: harm");
    }

    @Test
    void a_postmortem_does_not_deny_the_users_that_a_region_counted_before_it_could_confirm_its_step() {
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));
        assertThat(postmortem(rollout).summary()).noneMatch(said -> said.startsWith("No user"))
                .anyMatch(said -> said.startsWith("The evidence in ap-south counts users of v2"));
    }

    @Test
    void the_share_that_a_bandit_began_with_is_not_told_as_its_highest() {
        town.agrees(
                Papers.regionPolicy(Town.AP).withSteps(List.of(new RegionPolicy.Step.Explore(500, 9_500, "accuracy"),
                        new RegionPolicy.Step.Pause(Optional.of(2_000L)), new RegionPolicy.Step.SetWeight(10_000))));
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.does(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP, new ServingTarget.Actual(
                town.target(Town.AP).index(), Optional.of(Town.V1), Optional.of(Town.V2), 5_000, Town.NOON), "",
                Town.signed(Town.AP)));
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), rollout, Town.AP));

        Postmortem told = postmortem(rollout);
        assertThat(told.summary()).anyMatch(said -> said.endsWith("at most 95 % of a region's users"))
                .anyMatch(said -> said.startsWith("In ap-south a bandit chose the share, between 5 % and 95 %"));
        assertThat(told.suggestions()).noneMatch(suggestion -> suggestion.fact().contains("95 %"));
    }

    private void isToldAsBroughtBy(RolloutId rollout) {
        assertThat(postmortem(rollout).exposure()).isPresent();
        for (List<Period> told : List.of(history.periods(Town.DIGITS, all -> false),
                history.periods(Town.DIGITS, clock.instant()))) {
            assertThat(told).filteredOn(period -> period.version().equals(Town.V3)).singleElement()
                    .extracting(Period::rollout, Period::why, Period::approvedBy)
                    .containsExactly(Optional.of(rollout), "better", List.of("anna"));
        }
    }

    @Test
    void a_version_is_its_rollouts_although_the_one_before_was_rolled_back_while_it_loaded() {
        town.live(Town.V2);
        town.agrees(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE)
                .with(new RegionPolicy.Monitoring(200, 86_400_000)));
        RolloutId rollout = town.rollout(Town.V3, Town.AP);
        town.advance(rollout, Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();

        isToldAsBroughtBy(rollout);
        assertThat(history.periods(Town.DIGITS, clock.instant()))
                .filteredOn(period -> period.version().equals(Town.V1)).hasSize(3)
                .allMatch(period -> period.rollout().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"CANARY", "ALL_AT_ONCE"})
    void a_version_is_its_rollouts_although_a_backup_was_restored_while_it_loaded(RegionPolicy.Strategy strategy) {
        if (strategy != RegionPolicy.Strategy.CANARY) {
            town.agrees(Papers.regionPolicy(Town.AP, strategy));
        }
        RolloutId rollout = town.rollout(Town.V3, Town.AP);
        town.advance(rollout, Town.AP);
        town.does(Town.ADMIN, new Command.RenewTargets(Town.DIGITS, "restored"));
        town.confirmAll();

        isToldAsBroughtBy(rollout);
    }

    @Test
    void a_region_whose_last_report_is_older_than_those_that_are_read_still_serves_its_version() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        logged();

        List<Happened.Dated> told = history.reports(Town.DIGITS, 1);
        assertThat(told.stream().map(Happened.Dated::event).filter(Event.ActualReported.class::isInstance)
                .map(Event.ActualReported.class::cast).map(e -> e.region() + " " + e.actual().stable().orElseThrow()))
                .containsExactly("eu-west v1", "us-east v1", "ap-south v2");
        assertThat(told).extracting(Happened.Dated::at).containsOnly(told.getLast().at());
    }
}
