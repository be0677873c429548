package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Users who get no answers have not recovered, and whoever stops the model needs no pager to learn of it. */
class StopAfterRollbackTest {
    private final Town town = Town.serving();
    private final RolloutId id = town.rollout(V2);

    @BeforeEach
    void rollBackTwoCanaries() {
        town.advance(id, AP);
        town.advance(id, US);
        town.confirmAll();
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
    }

    @Test
    void a_stop_ends_the_rollout_without_a_verdict() {
        town.confirmAll();
        stop();
        town.confirmAll();
        town.passes(3_600_000);
        assertEndedRolledBack();
        assertCause(town.rollout(id).cause()).has(Cause.StoppedBeforeRecovery.class, "ap-south", "us-east");
    }

    @Test
    void so_does_a_stop_before_the_rollback_is_confirmed() {
        stop();
        town.confirmAll();
        assertEndedRolledBack();
    }

    @Test
    void the_recovery_of_other_regions_is_not_that_of_all() {
        town.confirmAll();
        stop(AP);
        assertThat(town.rollout(id).ended(town.state())).isFalse();
        report(true);
        assertEndedRolledBack();
        assertCause(town.rollout(id).cause()).is(Cause.StoppedBeforeRecovery.class, "ap-south");
    }

    @Test
    void other_regions_can_still_call_for_a_person() {
        town.confirmAll();
        stop(AP);
        report(false);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ESCALATED);
        assertCause(town.rollout(id).cause()).is(Cause.NotRecovered.class, "us-east");
    }

    @Test
    void a_recovery_names_the_regions_that_serve_nothing() {
        town.confirmAll();
        stop(Town.EU);
        town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, true, "well", Town.signed(AP)));
        report(true);
        assertCause(town.rollout(id).cause()).is(Cause.Recovered.class, "ap-south", "us-east", "eu-west");
    }

    private void stop(Region... regions) {
        town.does(OPERATOR, new Command.StopServing(Town.DIGITS, List.of(regions), "no better"));
    }

    private void report(boolean recovered) {
        town.does(Town.agent(US), new Command.ReportRecovery(id, US, recovered, "errors", Town.signed(US)));
    }

    private void assertEndedRolledBack() {
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        assertThat(town.rollout(id).ended(town.state())).isTrue();
        assertThat(town.part(id, AP).recovery()).isEqualTo(RegionRollout.Recovery.UNKNOWN);
    }
}
