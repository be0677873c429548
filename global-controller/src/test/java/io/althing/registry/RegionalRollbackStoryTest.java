package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What going back in some regions means for the others, and for rollouts that wait. */
class RegionalRollbackStoryTest {
    private Town town = Town.serving(RegionalRollbackStoryTest::requiring, g -> g);

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, false"})
    void after_a_later_stop_a_canary_may_still_be_served_only_if_its_rollback_was_not_confirmed(boolean confirmed,
            boolean recovered) {
        town = Town.serving();
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        if (confirmed) {
            town.confirmAll();
        }
        if (recovered) {
            town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, true, "as before", Town.signed(AP)));
        }
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(AP), "a law"));

        assertThat(Targets.lingering(town.state(), town.target(AP)))
                .isEqualTo(confirmed ? List.of(Town.V1) : List.of(Town.V1, V2));
    }

    private static RegionPolicy requiring(RegionPolicy policy) {
        return policy.region().equals(EU) ? policy.with(new RegionPolicy.Gates(1, 60_000, List.of(AP))) : policy;
    }

}
