package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A person whose roles hold in one region changes nothing in the others. */
class LimitedTokenStoryTest {
    private static final Actor EMIL = new Actor("emil", Actor.Kind.PERSON, Optional.empty(),
            List.of(Actor.Role.OPERATOR), "token", Optional.empty(),
            Optional.of(new Actor.Limits(List.of(), List.of(Town.EU))));

    private static Command.RequestRollout inEurope(Town town) {
        return new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V3, List.of(Town.EU), "try");
    }

    @Test
    void a_rollout_in_one_region_ends_no_monitoring_in_the_others() {
        Town town = Town.serving(p -> Papers.approvedBy(0, p).with(new RegionPolicy.Monitoring(2_000, 60_000)), g -> g);
        RolloutId monitored = town.live(Town.V2);
        assertCause(town.refused(EMIL, inEurope(town))).has(AccessRefusal.MODELS_IN_REGIONS, "eu-west")
                .has(AccessRefusal.BEYOND_LIMITS)
                .has(RolloutRefusal.A_ROLLOUT, "monitoring", "ap-south, eu-west, us-east");
        assertThat(town.rollout(monitored).state()).isEqualTo(Rollout.State.MONITORING);
        Town.REGIONS.forEach(r -> town.monitored(monitored, r));
        town.confirmAll();
        town.does(EMIL, inEurope(town));
    }

    @Test
    void a_rollback_in_one_region_leaves_those_that_waited_for_it_on_what_they_serve() {
        Town town = Town.serving(p -> p, g -> new GlobalPolicy(List.of(List.of(Town.EU), List.of(Town.AP, Town.US)),
                g.barrier(), g.bakeMillis(), 1, g.policyQuorum(), g.rollbackVote()));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.EU);
        assertCause(town.refused(EMIL, new Command.AbortRollout(id, "not here")))
                .has(AccessRefusal.MODELS_IN_REGIONS, "eu-west").has(AccessRefusal.BEYOND_LIMITS);
        assertCause(town.refused(EMIL, town.rollback(Optional.of(Town.V2))))
                .has(AccessRefusal.MODELS_IN_REGIONS, "eu-west").has(AccessRefusal.BEYOND_LIMITS);
        town.does(EMIL, town.rollback(Optional.of(Town.V2), Town.EU));
        assertCause(town.part(id, Town.AP).cause()).has(Cause.WaveRolledBack.class, "eu-west")
                .has(Cause.WaveRolledBack.class, "digits", "v2");
        Town.REGIONS.forEach(r -> assertThat(town.target(r).words()).isEqualTo("v1"));
        assertThat(town.stored(Town.V2).quarantine()).as("others may still roll it out").isEmpty();
    }

    @Test
    void a_refused_abort_or_pause_names_the_command_that_takes_the_version_from_the_own_region() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        var abort = new Command.AbortRollout(id, "harm");
        for (Command stop : List.of(abort, new Command.PauseRollout(id, "harm"))) {
            assertCause(town.refused(EMIL, stop)).has(AccessRefusal.ROLLOUT_INCLUDES, "ap-south, us-east")
                    .endsWith(AccessRefusal.TAKE_BACK_IN_OWN, "digits", "v2", "--regions eu-west");
        }
        assertCause(town.refused(EMIL, new Command.PromoteRollout(id, ""))).endsWith(AccessRefusal.ROLLOUT_INCLUDES,
                "ap-south, us-east");

        town.does(EMIL, town.rollback(Optional.of(Town.V2), Town.EU));

        assertThat(town.refused(EMIL, abort).detail()).doesNotContain("althing rollback");
    }

    @Test
    void a_refused_command_for_all_regions_names_those_that_it_may_be_given_for() {
        Town town = Town.serving();
        town.live(Town.V2);
        var stop = new Command.StopServing(Town.DIGITS, List.of(), "harm");
        Actor outlived = limited(List.of(), Town.EU, new Region("removed"));
        for (Command everywhere : List.of(town.rollback(Optional.of(Town.V2)), stop)) {
            assertCause(town.refused(outlived, everywhere)).endsWith(AccessRefusal.FOR_EVERY_REGION,
                    "--regions eu-west");
        }
        assertCause(town.refused(limited(List.of("fraud-*"), Town.EU), stop))
                .endsWith(AccessRefusal.MODELS_IN_REGIONS, "eu-west").has(AccessRefusal.BEYOND_LIMITS);
    }

    private static Actor limited(List<String> models, Region... regions) {
        return new Actor(EMIL.id(), EMIL.kind(), EMIL.region(), EMIL.roles(), EMIL.method(), EMIL.onBehalfOf(),
                Optional.of(new Actor.Limits(models, List.of(regions))));
    }

    private static Town voting(GlobalPolicy.AbortScope scope) {
        return Town.serving(p -> Papers.approvedBy(0, p),
                g -> Papers.voting(g, scope, GlobalPolicy.OnSilence.ROLLBACK, Optional.empty()));
    }

    private static void inAsia(Town town, VersionId version) {
        town.promote(town.rollout(version, Town.AP), Town.AP);
    }

    private static Command.CallRollbackVote doubtsInEurope(Town town) {
        RolloutId id = town.rollout(Town.V2, Town.EU);
        town.advance(id, Town.EU);
        town.confirmAll();
        return new Command.CallRollbackVote(id, "doubts");
    }

    @Test
    void no_vote_is_opened_that_could_take_the_version_from_another_region() {
        for (var scope : List.of(GlobalPolicy.AbortScope.FLEET, GlobalPolicy.AbortScope.WAVE)) {
            Town town = voting(scope);
            inAsia(town, Town.V2);
            Command.CallRollbackVote call = doubtsInEurope(town);
            assertCause(town.refused(EMIL, call)).has(AccessRefusal.MODELS_IN_REGIONS, "eu-west")
                    .has(AccessRefusal.BEYOND_LIMITS).has(RolloutRefusal.VOTE_REACHES, "v2", "ap-south")
                    .has(RolloutRefusal.VOTE_REACHES, call.rollout());
            town.does(EMIL, new Command.AbortRollout(call.rollout(), "doubts"));
            assertThat(town.target(Town.EU).words()).isEqualTo("v1");
            assertThat(town.target(Town.AP).words()).isEqualTo("v2");
            assertThat(town.stored(Town.V2).quarantine()).isEmpty();
            assertCause(town.refused(EMIL, call)).has(RollbackRefusal.NOBODY_ANALYSES);
        }
    }

    @Test
    void no_vote_is_opened_that_could_take_the_way_back_of_another_region() {
        Town town = voting(GlobalPolicy.AbortScope.FLEET);
        inAsia(town, Town.V2);
        inAsia(town, Town.V3);
        Command.CallRollbackVote call = doubtsInEurope(town);
        assertCause(town.refused(EMIL, call)).has(RolloutRefusal.VOTE_REACHES, "v2", "ap-south");
        town.does(Town.OPERATOR, call);
    }

    @Test
    void no_vote_is_opened_that_could_end_a_rollout_which_waits_for_approval_in_another_region() {
        Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(2_000, 60_000)), g -> g);
        RolloutId id = town.rollout(Town.V2, Town.EU);
        town.promote(id, Town.EU);
        town.does(Town.OPERATOR,
                new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, Town.V2, List.of(Town.US), "next"));
        assertCause(town.refused(EMIL, new Command.CallRollbackVote(id, "doubts"))).has(RolloutRefusal.VOTE_REACHES,
                "v2", "us-east");
    }

    @Test
    void a_vote_is_opened_on_a_version_that_no_other_region_has() {
        Town town = voting(GlobalPolicy.AbortScope.FLEET);
        town.does(EMIL, doubtsInEurope(town));
        town.passes(30_000);
        Town.REGIONS.forEach(r -> assertThat(town.target(r).words()).isEqualTo("v1"));
    }

    @Test
    void a_vote_is_opened_where_each_region_goes_back_by_its_own_vote() {
        Town town = voting(GlobalPolicy.AbortScope.REGION);
        inAsia(town, Town.V2);
        town.does(EMIL, doubtsInEurope(town));
        town.passes(30_000);
        assertThat(town.target(Town.EU).words()).isEqualTo("v1");
        assertThat(town.target(Town.AP).words()).isEqualTo("v2");
    }

    @Test
    void a_version_that_failed_is_not_let_back_into_other_regions() {
        Town town = Town.serving();
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        var lift = new Command.LiftQuarantine(Town.DIGITS, Town.V2, "fine with me");
        assertCause(town.refused(EMIL, lift)).has(RolloutRefusal.REACHES_ALL, "v2");
        town.does(Town.OPERATOR, lift);
    }

    @Test
    void a_tag_by_which_another_region_chooses_its_policy_stays() {
        Town town = Town.serving(p -> p.region().equals(Town.AP) ? p.with(List.of(gold(p))) : p, g -> g);
        town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "tier", "gold"));
        assertCause(town.refused(EMIL, new Command.DeleteTag(Town.DIGITS, "tier"))).has(RolloutRefusal.TAG_REACHES,
                "tier", "ap-south");
        assertCause(town.refused(EMIL, new CatalogCommand.EditModel(Town.DIGITS, Optional.empty(), Optional.empty(),
                List.of(), List.of("team", "tier")))).has(RolloutRefusal.TAG_REACHES, "tier", "ap-south");
        town.does(EMIL, new Command.SetTag(Town.DIGITS, "team", "vision"));
    }

    private static RegionPolicy gold(RegionPolicy p) {
        return Papers.only(p, new RegionPolicy.Selector(List.of(), List.of("tier=gold")));
    }

    @Test
    void a_token_is_limited_to_models_that_can_be_meant() {
        Town town = Town.formed();
        for (String models : List.of("*fraud", "a*b")) {
            assertCause(town.refused(Town.ADMIN, token(models))).has(PolicyRefusal.MODEL_PATTERN);
        }
        town.does(Town.ADMIN, token("fraud-*"));
    }

    private static Command.IssueToken token(String models) {
        return new Command.IssueToken(Sha256.of(models), "emil", Actor.Kind.PERSON, List.of(Actor.Role.OPERATOR),
                Optional.of(new Actor.Limits(List.of(models), List.of())), Optional.empty());
    }

    @Test
    void only_an_admin_changes_a_tag_so_that_fewer_approvals_are_needed() {
        Town town = Town.serving(p -> p.with(List.of(gold(Papers.approvedBy(2, p)))), g -> g);
        town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "tier", "gold"));
        for (Command laxer : List.of(new Command.DeleteTag(Town.DIGITS, "tier"),
                new Command.SetTag(Town.DIGITS, "tier", "tin"))) {
            assertCause(town.refused(Town.OPERATOR, laxer)).has(CatalogRefusal.TAG_SPARES_APPROVALS);
        }
        town.does(Town.ADMIN, new Command.DeleteTag(Town.DIGITS, "tier"));
    }

    @Test
    void the_approvals_of_an_absent_region_guard_a_tag_too() {
        Town town = Town.serving(p -> p.region().equals(Town.EU) ? p.with(List.of(gold(Papers.approvedBy(2, p)))) : p,
                g -> g);
        var gold = new Command.SetTag(Town.DIGITS, "tier", "gold");
        var untagged = new Command.DeleteTag(Town.DIGITS, "tier");
        town.absent(Town.EU);
        town.does(Town.OPERATOR, gold);

        assertCause(town.refused(Town.OPERATOR, untagged)).has(CatalogRefusal.TAG_SPARES_APPROVALS, "eu-west");
        town.does(Town.ADMIN, untagged);
    }
}
