package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users who are as well as before the rollout are no reason to call a person. */
class RecoveredUsersTest extends UsersStory {
    RecoveredUsersTest(@TempDir Path directory) {
        super(directory);
    }

    private void recovers() {
        world.passes(10_000);
        assertThat(world.events(Event.RegionRecovery.class)).filteredOn(told -> told.region().equals(AP))
                .extracting(Event.RegionRecovery::recovered).containsExactly(true);
    }

    @Test
    void late_labels_of_the_version_that_left_do_not_count() {
        policy(QUARTER, BRISK, ERRORS + "," + ACCURACY);
        world.rollout(V2);
        world.until("the last wave", () -> world.weight(EU) > 0);
        world.station(AP).accuracy.put(V2, 0.3);
        world.passes(4_000);
        world.station(EU).traffic.failing.add(V2);
        recovers();
    }

    @Test
    void after_a_restart_labels_are_judged_at_the_age_that_the_policy_says() {
        policy(QUARTER, BRISK, ERRORS + "," + ACCURACY);
        rollsOutFor(5);
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
        world.passes(1_000);
        world.station(AP).restart();
        recovers();

        assertThat(world.events(Event.RegionRecovery.class).getLast().why()).contains("accuracy: ");
    }

    @Test
    void the_report_says_how_many_users_the_canary_had_when_a_person_took_it_back() {
        users.regulars = 300;
        policy(QUARTER, BRISK, ERRORS);
        rollsOutFor(3);
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
        recovers();

        assertThat(world.events(Event.RegionRecovery.class).getLast().canaryUsers())
                .hasValueSatisfying(counted -> assertThat(counted).isBetween(40L, 110L));
    }

    @Test
    void regular_users_count_once_as_they_did_during_the_rollout() {
        users.regulars = 300;
        policy(QUARTER, BRISK, ERRORS);
        rollsOutFor(3);
        users.regulars = 0;
        users.failing = 1;
        world.until("the rollback", () -> world.weight(AP) == 0);
        users.regulars = 60;
        recovers();

        assertThat(world.events(Event.RegionRecovery.class).getLast().why()).contains("bad of 60,");
    }

    @Test
    void after_blue_green_the_version_before_need_not_be_always_right() {
        policy("blueGreen: {keep: 2h}", BRISK, ERRORS.replace("critical", "slo: 0.01, critical") + "," + ACCURACY);
        world.station(AP).accuracy.put(V1, 0.7);
        rollsOutFor(2);
        users.failing = 0.5;
        recovers();
    }

    @Test
    void a_region_without_users_calls_no_person() {
        policy(QUARTER, BRISK, ERRORS);
        users.perTick = 0;
        rollsOutFor(3);
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
        recovers();
    }

    @Test
    void users_who_stay_away_after_the_rollback_have_not_recovered() {
        policy(QUARTER, BRISK, ERRORS);
        rollsOutFor(3);
        users.failing = 1;
        world.until("the rollback", () -> world.weight(AP) == 0);
        users.perTick = 0;
        world.passes(10_000);

        assertThat(world.events(Event.RegionRecovery.class)).isEmpty();
    }

    private void rolledBackWithoutAWord() {
        world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(V2), Optional.empty(), List.of(), "harm"));
        world.passes(10_000);

        assertThat(world.events(Event.RegionRecovery.class)).isEmpty();
    }

    @Test
    void users_who_stay_away_have_not_recovered_though_none_of_their_labels_was_due() {
        policy(QUARTER, BRISK, ACCURACY);
        rollsOutFor(2);
        users.perTick = 0;
        rolledBackWithoutAWord();
    }

    @Test
    void a_region_whose_requests_cannot_be_read_is_not_taken_for_one_without_users() {
        try (var prometheus = new ScrapedGateways()) {
            users.perTick = 0;
            users.prometheus = Optional.of(prometheus);
            world.station(AP).restart();
        }
        policy(QUARTER, BRISK, ERRORS);
        rollsOutFor(3);
        rolledBackWithoutAWord();
    }
}
