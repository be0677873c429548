package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Users go back as far as a person says, and no further. */
class NamedWayBackStoryTest {
    private Town town = Town.serving();

    @Test
    void a_region_that_the_version_leaves_in_steps_goes_to_the_one_that_a_person_names() {
        leavingAp(V2);
        town.does(OPERATOR, new Command.RollbackModel(DIGITS, Optional.of(V3), Optional.of(V1), List.of(), "harm"));
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void a_region_that_the_version_leaves_in_steps_is_sent_to_none_that_never_served() {
        leavingAp(V1);
        assertThat(Causes.facts(town.refused(OPERATOR, Script.rollback("rollback v3 to v2")).why(),
                RollbackRefusal.GOAL_UNTRIED)).containsExactly("digits v2");
    }

    private void leavingAp(VersionId stable) {
        town = Town.serving(p -> new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(),
                p.gates(), new RegionPolicy.Rollback(2_000, List.of(500, 0)), p.partition(), p.accepts()), g -> g);
        if (!stable.equals(V1)) {
            town.live(stable);
        }
        RolloutId id = town.rollout(V3);
        town.advance(id, AP);
        town.confirm(AP);
        Command.OpenRollbackVote harm = Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, AP);
        town.does(Town.agent(AP), new Command.OpenRollbackVote(harm.rollbackVote(), id, AP, harm.evidence(),
                harm.basis(), true, harm.checkCounts(), harm.journal(), harm.signature()));
        assertThat(town.part(id, AP).gradual()).isTrue();
    }

    @Test
    void a_region_that_has_not_confirmed_copies_of_requests_is_not_said_to_serve_the_version() {
        Town town = Town.serving(p -> p.withSteps(List.of(new Step.Mirror(5_000), new Step.SetWeight(10_000))),
                global -> global);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);

        assertCause(StepGates.next(town.state(), id, Town.AP, town.agreed()).orElseThrow())
                .is(Wait.UnconfirmedStep.class, "v2", "ap-south", 5000, Wait.Share.COPIES);
    }

    @Test
    void a_region_that_has_not_confirmed_a_bandit_is_not_said_to_serve_its_ceiling() {
        Town town = Town.serving(
                p -> p.withSteps(List.of(new Step.Explore(500, 9_000, "accuracy"), new Step.SetWeight(10_000))),
                global -> global);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);

        assertCause(StepGates.next(town.state(), id, Town.AP, town.agreed()).orElseThrow())
                .is(Wait.UnconfirmedStep.class, "v2", "ap-south", 9000, Wait.Share.CEILING);
    }

    @Test
    void who_is_asked_to_promote_after_copies_of_requests_is_told_that_they_were_copies() {
        Town town = Town.serving(p -> p.withSteps(
                List.of(new Step.Mirror(5_000), new Step.Pause(Optional.empty()), new Step.SetWeight(10_000))),
                global -> global);
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.passes(2_000);
        town.passed(id, Town.AP, true);

        assertCause(StepGates.next(town.state(), id, Town.AP, town.agreed())
                .orElseThrow()).is(Wait.Person.class, "ap-south", 5000, Wait.Share.COPIES);
    }

}
