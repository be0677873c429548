package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Where regions go back to, and what people can take back. */
class RollbackStoryTest {
    private static final Optional<VersionId> LATEST = Optional.empty();

    private final Town town = Town.serving();

    private Rejection refused(Command command) {
        return town.refused(Town.OPERATOR, command);
    }

    private static Command.RollbackModel to(VersionId version) {
        return new Command.RollbackModel(Town.DIGITS, LATEST, Optional.of(version), List.of(), "harm");
    }

    @Test
    void a_region_s_false_report_makes_no_version_a_place_to_go_back_to() {
        ServingTarget target = town.target(Town.AP);
        var lie = new ServingTarget.Actual(target.index(), Optional.of(Town.V3), Optional.empty(), 0, Instant.EPOCH);
        assertCause(town.refused(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP, lie,
                "", Town.signed(Town.AP)))).has(RegionRefusal.CONTRADICTS_TARGET, "ap-south", "v1");
        assertCause(refused(to(Town.V3))).has(RollbackRefusal.GOAL_UNTRIED, "v3");
        assertCause(refused(town.rollback(LATEST))).has(RollbackRefusal.NO_OTHER_VERSION);
    }

    @Test
    void serving_stopped_during_a_rollout_ends_it() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "retired"));
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ROLLED_BACK);
        assertThat(town.state().all(Table.ACTIVE_ROLLOUTS, "")).isEmpty();
    }
}
