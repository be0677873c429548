package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RolloutId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignalDuringPauseStoryTest {
    private static RegionPolicy pausesOnAnomaly(RegionPolicy p) {
        return Papers.reacting(p, Finding.ANOMALY, RegionPolicy.Reaction.PAUSE);
    }

    @Test
    void whoever_resumes_is_told_of_a_signal_that_may_be_over_by_then() {
        Town town = Town.serving(SignalDuringPauseStoryTest::pausesOnAnomaly, g -> g);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passed(id, Town.AP, true);
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));
        long seen = town.rollout(id).revision();

        town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.ANOMALY, "an unusual check", Town.signed(Town.AP)));

        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.PAUSED);
        assertCause(town.rollout(id).cause()).has(Cause.Found.class, "ap-south", "anomaly", "an unusual check")
                .has(Cause.ByPerson.class, "lunch");
        assertThat(town.part(id, Town.AP).stepPassed()).isFalse();
        assertThat(town.asks(Town.OPERATOR, Optional.of(seen), new Command.ResumeRollout(id, "back")))
                .isInstanceOf(Outcome.Rejected.class);
    }
}
