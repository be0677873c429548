package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A region has served v1 and v2, and v3 leaves it while its model server or router is in trouble. */
class WayBackTest {
    private final World world;
    private final Station station;

    WayBackTest(@TempDir Path directory) {
        world = new World(directory);
        world.under("strategy: {canary: {steps: [{setWeight: 25}, {pause: {duration: 1s}}, {setWeight: 100}]}}")
                .serving();
        station = world.station(AP);
        station.accuracy.put(V3, 0.97);
        live(V2);
    }

    @AfterEach
    void close() {
        station.host.answer();
        world.close();
    }

    private void live(VersionId version) {
        RolloutId id = world.rollout(version, AP);
        world.until(version + " is live", () -> world.state(id) == Rollout.State.SUCCEEDED);
    }

    private RolloutId canary() {
        RolloutId id = world.rollout(V3, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
        world.pause(id);
        world.passes(300);
        return id;
    }

    private void reboot() {
        station.router.restart(actual -> {});
        station.restart();
        world.passes(1_000);
    }

    private void rollBack() {
        rollBack(V3);
    }

    private void rollBack(VersionId version) {
        assertThat(world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(DIGITS, Optional.of(version), Optional.empty(), List.of(), "harm"))).isTrue();
    }

    private boolean confirmed() {
        return world.read(state -> state.get(Table.TARGETS, Table.key(DIGITS, AP))).orElseThrow().confirmed();
    }

    private void seconds(int seconds) {
        for (int passed = 0; passed < seconds; passed += 2) {
            world.sleeps(Duration.ofMillis(1_800));
            world.passes(200);
        }
    }

    @Test
    void a_model_server_that_starts_slowly_during_a_canary_costs_the_region_no_version() {
        RolloutId id = canary();
        world.away.addAll(List.of(V1, V2, V3));
        reboot();
        seconds(150);
        world.away.clear();
        seconds(10);
        assertThat(station.router.actual(DIGITS).stable()).contains(V2);
        assertThat(world.weight(AP)).isPositive();
        assertThat(world.state(id).active()).isTrue();
    }

    @Test
    void a_router_that_is_stuck_during_an_abort_costs_the_region_no_stable_version() {
        RolloutId id = canary();
        station.router.sticks(true);
        world.abort(id);
        seconds(150);
        assertThat(station.status().troubles()).anyMatch(trouble -> trouble.contains("it is stuck"));
        station.router.sticks(false);
        seconds(2);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void a_rollback_during_an_outage_ends_at_the_newest_good_version_even_if_an_older_one_loads_first() {
        live(V3);
        world.away.addAll(List.of(V1, V2));
        reboot();
        rollBack();
        seconds(150);
        assertThat(station.status().troubles()).contains("digits v2 cannot be served here: its server does not answer");
        world.away.remove(V1);
        seconds(30);
        world.away.clear();
        seconds(10);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void no_user_is_sent_to_a_version_that_the_model_server_has_unloaded_since_its_rollout() {
        station.host.upstream = true;
        live(V3);
        seconds(10);
        world.away.add(V2);
        rollBack();
        seconds(12);
        assertThat(world.serves(AP, V3)).isTrue();
        assertThat(station.status().troubles()).contains("digits v2 cannot be served here: its server lacks it");
        seconds(120);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_rollback_waits_for_no_model_server_that_is_away_with_all_its_versions() {
        station.host.upstream = true;
        live(V3);
        seconds(10);
        world.away.addAll(List.of(V1, V2, V3));
        rollBack();
        world.passes(300);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void a_rollback_to_a_version_that_is_gone_like_the_present_one_is_not_confirmed_and_goes_further_back() {
        station.host.upstream = true;
        live(V3);
        seconds(10);
        world.away.addAll(List.of(V2, V3));
        rollBack();
        seconds(12);
        assertThat(confirmed()).isFalse();
        assertThat(station.status().troubles()).contains("digits v2 cannot be served here: its server lacks it");
        seconds(120);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(confirmed()).isTrue();
    }

    @Test
    void a_rollback_during_a_long_outage_of_the_server_is_confirmed_when_that_is_back() {
        station.host.upstream = true;
        live(V3);
        seconds(10);
        world.away.addAll(List.of(V1, V2, V3));
        rollBack();
        seconds(150);
        assertThat(confirmed()).isFalse();
        world.away.clear();
        seconds(10);
        assertThat(world.serves(AP, V2)).isTrue();
        assertThat(confirmed()).isTrue();
    }

    @Test
    void a_slow_version_keeps_its_users_while_the_server_lacks_the_way_back() {
        station.host.upstream = true;
        live(V3);
        seconds(10);
        world.away.add(V2);
        station.host.slow.add(V3);
        rollBack();
        world.passes(3_000);
        assertThat(world.serves(AP, V3)).isTrue();
    }

    @Test
    void a_server_that_is_slow_to_answer_holds_up_the_confirmation_but_not_the_users() {
        station.host.upstream = true;
        live(V3);
        seconds(10);
        station.host.slow.add(V2);
        rollBack();
        world.passes(1_500);
        assertThat(world.serves(AP, V2)).isTrue();
        assertThat(confirmed()).isFalse();
        station.host.answer();
        world.passes(500);
        assertThat(confirmed()).isTrue();
    }

    @Test
    void an_abort_of_blue_green_waits_until_the_server_has_the_version_before_again() {
        long before = world.actual();
        world.under("strategy: {blueGreen: {keep: 2h}}");
        world.until("the policies are agreed", () -> world.actual() > before);
        world.passes(3_000);
        station.host.upstream = true;
        RolloutId id = world.rollout(V3, AP);
        world.until("all users get v3", () -> world.state(id) == Rollout.State.MONITORING);
        world.away.add(V2);
        world.abort(id);
        seconds(12);
        assertThat(world.weight(AP)).isEqualTo(10_000);
        assertThat(station.status().troubles()).contains("digits v2 cannot be served here: its server lacks it");
        world.away.clear();
        seconds(8);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void a_region_whose_server_lacks_only_the_way_back_returns_to_the_version_before_after_two_minutes() {
        live(V3);
        world.away.add(V2);
        reboot();
        rollBack();
        seconds(130);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void the_way_back_is_loaded_again_after_a_restart() {
        station.host.loaded.clear();
        reboot();
        assertThat(station.host.loaded).containsExactlyInAnyOrder(V1, V2);
    }

    @Test
    void a_way_back_that_did_not_load_after_a_restart_is_no_trouble_and_is_tried_again_by_a_rollback() {
        world.broken.add(V1);
        reboot();
        assertThat(station.status().troubles()).isEmpty();
        world.broken.clear();
        rollBack(V2);
        world.passes(300);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_stable_version_that_is_rolled_back_does_not_get_the_users_of_the_canary_beside_it() {
        station.host.upstream = true;
        canary();
        world.away.add(V1);
        rollBack(V2);
        seconds(4);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        world.away.clear();
        seconds(8);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void the_next_rollout_gives_no_users_to_a_stable_version_that_waits_for_its_way_back() {
        station.host.upstream = true;
        canary();
        world.away.add(V1);
        rollBack(V2);
        seconds(2);
        RolloutId next = world.rollout(V3, AP);
        seconds(4);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        world.away.clear();
        world.until("the next rollout ends", () -> world.state(next) == Rollout.State.SUCCEEDED);
    }

    @Test
    void a_canary_that_kept_its_users_leaves_when_the_next_rollout_of_its_version_is_aborted() {
        station.host.upstream = true;
        canary();
        world.away.add(V1);
        rollBack(V2);
        seconds(2);
        world.abort(world.rollout(V3, AP));
        world.passes(300);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void a_partition_sends_no_user_of_a_canary_to_a_stable_version_that_was_rolled_back() {
        station.host.upstream = true;
        canary();
        world.away.add(V1);
        rollBack(V2);
        seconds(2);
        station.link.now(FakeLink.Trouble.CUT);
        seconds(8);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        world.away.clear();
        station.link.now(FakeLink.Trouble.NONE);
        seconds(8);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void an_aborted_canary_leaves_at_once_though_the_stable_version_waits_for_its_way_back() {
        station.host.upstream = true;
        RolloutId id = canary();
        world.away.add(V1);
        world.abort(id);
        rollBack(V2);
        world.passes(300);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void a_stable_version_that_a_router_took_off_without_answering_does_not_return_when_the_canary_leaves(
            boolean aborted, boolean readable) {
        RolloutId id = canary();
        station.router.answersLate(true, readable);
        if (aborted) {
            world.abort(id);
        } else {
            station.traffic.failing.add(V3);
            world.until("the analysis fails", () -> !station.journal.entries().isEmpty());
        }
        rollBack(V2);
        world.until("the router has followed",
                () -> station.router.history().getLast().stable().orElseThrow().equals(V1));
        int before = station.router.history().size();
        world.passes(300);
        station.link.now(FakeLink.Trouble.CUT);
        seconds(8);
        station.router.answersLate(false, true);
        seconds(30);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(station.router.history().stream().skip(before).flatMap(sent -> sent.stable().stream()))
                .containsOnly(V1);
    }

    @Test
    void a_router_that_carries_targets_out_late_does_not_return_to_a_stable_version_that_was_rolled_back() {
        RolloutId id = canary();
        station.router.lags();
        world.abort(id);
        rollBack(V2);
        seconds(12);
        assertThat(station.router.history().stream().flatMap(sent -> sent.stable().stream())
                .dropWhile(V1::equals).dropWhile(V2::equals)).containsOnly(V1);
    }

    @Test
    void a_partition_takes_off_a_canary_that_the_router_began_without_answering() {
        station.router.answersLate(true, true);
        world.rollout(V3, AP);
        world.until("the canary runs", () -> world.weight(AP) > 0);
        station.link.now(FakeLink.Trouble.CUT);
        seconds(8);
        station.router.answersLate(false, true);
        seconds(10);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void a_regions_own_rollback_of_blue_green_waits_until_the_server_has_the_version_before_again() {
        long before = world.actual();
        world.under("strategy: {blueGreen: {keep: 2h}}");
        world.writePolicy(AP, "ap-south",
                file -> file.replaceFirst("(?s)  strategy:.*?(?=  analysis:)", "  strategy: {blueGreen: {keep: 2h}}\n")
                        .replace("share: 0.3,", "share: 0.3, slo: 0.05,"));
        world.until("the policies are agreed", () -> world.actual() > before);
        world.passes(3_000);
        station.host.upstream = true;
        RolloutId id = world.rollout(V3, AP);
        world.until("all users get v3", () -> world.state(id) == Rollout.State.MONITORING);
        world.away.add(V2);
        station.traffic.failing.add(V3);
        world.until("the analysis fails", () -> !station.journal.entries().isEmpty());
        seconds(4);
        assertThat(world.weight(AP)).isEqualTo(10_000);
        world.away.clear();
        seconds(8);
        assertThat(world.serves(AP, V2)).isTrue();
    }
}
