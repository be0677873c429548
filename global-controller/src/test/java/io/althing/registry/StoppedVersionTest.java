package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoppedVersionTest {
    private final Town town = Town.serving();

    @Test
    void a_rollback_that_names_it_quarantines_it_and_serves_nothing_again() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "leaks"));
        town.confirmAll();
        assertCause(town.refused(Town.OPERATOR, town.rollback(Optional.empty())))
                .has(RollbackRefusal.GONE_UNQUARANTINED).has(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v1");

        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1)));

        assertCause(town
                .refused(Town.OPERATOR,
                        new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V1, List.of(), "")))
                .has(RolloutRefusal.VERSION_QUARANTINED);
        assertThat(town.target(Town.AP).stable()).isEmpty();
        assertThat(Regions.leftWithNothing(town.state(), town.target(Town.AP))).isFalse();
        assertCause(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V1))))
                .has(RollbackRefusal.GONE_EVERYWHERE);
        assertCause(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V2))))
                .has(RollbackRefusal.GONE_EVERYWHERE);
    }

    @Test
    void an_aborted_canary_is_quarantined_without_disturbing_the_next_rollout() {
        RolloutId aborted = town.rollout(Town.V2);
        town.advance(aborted, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(aborted, "doubts"));
        town.confirmAll();
        RolloutId next = town.rollout(Town.V3);
        town.advance(next, Town.AP);

        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));

        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.RUNNING);
        assertThat(town.target(Town.AP).names(Town.V3)).isTrue();
    }
}
