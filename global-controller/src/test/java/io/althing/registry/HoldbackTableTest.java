package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ap-south monitors v3 when v2, which its holdback gets, is withdrawn. Before v2 it served v1. */
class HoldbackTableTest {
    enum Act {
        // @formatter:off
        V3_ANSWERS((town, _) -> town.confirm(Town.AP)),
        PAUSE((town, id) -> town.does(Town.OPERATOR, new Command.PauseRollout(id, "doubts"))),
        DRIFT((town, id) -> town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.DRIFT, "inputs differ", Town.signed(Town.AP)))),
        VOTE((town, id) -> town.does(Town.OPERATOR, new Command.CallRollbackVote(id, "doubts"))),
        V1_ROLLED_BACK((town, _) -> town.does(Town.OPERATOR, Script.rollback("rollback v1"))),
        ROLLBACK((town, _) -> town.does(Town.OPERATOR, Script.rollback("rollback v2"))),
        ROLLBACK_TO_V1((town, _) -> town.does(Town.OPERATOR, Script.rollback("rollback v2 to v1"))),
        V1_DOES_NOT_LOAD((town, _) -> town.cannotServe(Town.AP, Town.V1, "gone"));
        // @formatter:on

        @SuppressWarnings("ImmutableEnumChecker")
        final BiConsumer<Town, RolloutId> act;

        Act(BiConsumer<Town, RolloutId> act) {
            this.act = act;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # what happens                     | ap-south serves   | its state in the rollout of v3
            V3_ANSWERS ROLLBACK                | v3                | PROMOTED
            V3_ANSWERS DRIFT ROLLBACK          | v1 and v3 at 98 % | MONITORING
            V3_ANSWERS VOTE ROLLBACK           | v1                | ROLLED_BACK
            V3_ANSWERS ROLLBACK_TO_V1          | v1 and v3 at 98 % | MONITORING
            V3_ANSWERS VOTE ROLLBACK_TO_V1     | v1                | ROLLED_BACK
            ROLLBACK                           | v1 and v3 at 98 % | MONITORING
            V1_ROLLED_BACK ROLLBACK            | v3                | PROMOTED
            ROLLBACK V1_DOES_NOT_LOAD          | v3                | PROMOTED
            ROLLBACK PAUSE V1_DOES_NOT_LOAD    | v1 and v3 at 98 % | MONITORING
            """)
    void the_holdback(String acts, String serves, Phase phase) {
        var drift = new RegionPolicy.SignalRule(Finding.DRIFT, RegionPolicy.Reaction.PAUSE);
        Town town = Town.serving(p -> new RegionPolicy(p.region(), p.owner(), p.strategy(),
                List.of(new RegionPolicy.Step.SetWeight(10_000)), p.analysis(), p.gates(), p.rollback(), p.partition(),
                p.accepts(), p.validation(), p.testers(), Optional.of(new RegionPolicy.Monitoring(200, 60_000)),
                p.retention(), List.of(drift), p.selector(), p.forModels()), g -> g);
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId id = town.rollout(Town.V3, Town.AP);
        town.confirm(Town.AP);
        town.advance(id, Town.AP);
        Stream.of(acts.split(" ")).map(Act::valueOf).forEach(next -> next.act.accept(town, id));
        assertThat(town.target(Town.AP).words()).isEqualTo(serves);
        assertThat(town.part(id, Town.AP).phase()).isEqualTo(phase);
    }
}
