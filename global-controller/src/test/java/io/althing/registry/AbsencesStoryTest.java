package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a hold, an absence or an outage must not change for a version. */
class AbsencesStoryTest {
    private Town town = Town.serving();

    @Test
    void a_version_is_good_again_although_a_region_became_absent_during_its_second_rollout() {
        secondTryWithoutEurope();
        assertThat(town.stored(V2).quarantine()).isEmpty();
        assertThat(Regions.behind(town.state(), EU)).extracting(Conflict::promoted).containsExactly(V2);
    }

    @Test
    void it_is_good_again_when_the_next_rollout_ends_its_monitoring() {
        town = monitoring(200);
        secondTryWithoutEurope();
        town.rollout(V3);
        assertThat(town.stored(V2).quarantine()).isEmpty();
    }

    @Test
    void it_is_good_again_when_the_absent_region_never_confirms_the_end_of_its_monitoring() {
        town = monitoring(0);
        quarantine();
        RolloutId id = town.live(V2);
        List.of(AP, US).forEach(region -> town.monitored(id, region));
        town.confirmAll();
        town.absent(EU);
        assertCause(town.rollout(id).cause()).has(Cause.FellSilent.class, "eu-west");
        assertThat(town.stored(V2).quarantine()).isEmpty();
    }

    @Test
    void a_monitoring_that_the_next_rollout_ends_names_the_absent_region() {
        town = monitoring(200);
        RolloutId id = town.live(V2);
        town.absent(EU);
        town.rollout(V3);
        assertCause(town.rollout(id).cause()).has(Cause.MonitoringReplaced.class).has(Cause.Partly.class);
    }

    @Test
    void harm_in_the_absent_region_keeps_the_quarantine() {
        RolloutId id = town.rollout(V2, AP, US);
        town.advance(id, AP);
        town.absent(AP);
        town.does(Town.agent(AP), Papers.alone(AP, id, 1, true));
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.absent(EU);
        town.promote(id, US);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(town.stored(V2).quarantine()).isPresent();
    }

    @Test
    void a_region_has_missed_a_version_that_the_others_still_monitor() {
        town = monitoring(200);
        town.absent(EU);
        RolloutId id = town.rollout(V2);
        List.of(AP, US).forEach(region -> town.promote(id, region));
        List<Event> events = town.does(ADMIN, new Command.ReturnRegion(EU, ""));
        assertThat(((Event.RegionReturned) events.getFirst()).conflicts())
                .containsExactly(new Conflict(DIGITS, Optional.of(V1), V2, List.of(AP, US)));
        town.monitored(id, US);
        assertThat(Regions.behind(town.state(), AP)).isEmpty();
        assertThat(Regions.behind(town.state(), US)).isEmpty();
    }

    @Test
    void a_version_that_was_rolled_back_in_a_region_is_not_missed_there_whatever_rollouts_follow() {
        RolloutId id = town.rollout(V2, AP, US);
        town.advance(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        town.confirm(AP);
        town.promote(id, US);
        town.rollout(V3);
        assertThat(Regions.behind(town.state(), AP)).isEmpty();
        assertThat(Regions.behind(town.state(), EU)).extracting(Conflict::promoted).containsExactly(V2);
    }

    @Test
    void no_later_wave_starts_after_a_rollback_in_a_first_wave_that_is_on_hold() {
        RolloutId id = town.rollout(V2, AP, EU);
        town.promote(id, AP);
        town.does(OPERATOR, new Command.HoldRegion(AP, "something is wrong"));
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        assertThat(town.part(id, EU).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void a_version_that_is_replaced_during_its_outage_remains_the_way_back() {
        RolloutId id = town.rollout(V2, AP);
        for (int step = 0; step < 2; step++) {
            town.advance(id, AP);
            town.confirm(AP);
            town.passes(2_000);
            town.passed(id, AP, true);
        }
        town.cannotServe(AP, V1, "the model server is away");
        town.advance(id, AP);
        town.confirm(AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    private static Town monitoring(int holdback) {
        return Town.serving(p -> p.with(new RegionPolicy.Monitoring(holdback, 60_000)), g -> g);
    }

    private void quarantine() {
        town.rollout(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
    }

    private void secondTryWithoutEurope() {
        quarantine();
        RolloutId id = town.rollout(V2);
        town.promote(id, AP);
        town.absent(EU);
        town.promote(id, US);
    }
}
