package io.althing.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.althing.audit.EntryBundle;
import io.althing.registry.MapState;
import io.althing.registry.Papers;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutPlannerTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final RolloutPlanner planner = new RolloutPlanner(new NodeId("node-a"), PlannerSettings.defaults());

    @Test
    void an_empty_registry_needs_nothing() {
        assertThat(planner.plan(new MapState(), NOW)).isEqualTo(new Plan(List.of(), List.of(), false));
        assertThat(planner.plan(Town.formed().state(), NOW).due()).isEmpty();
    }

    @Test
    void policy_files_are_put_to_the_vote_once_every_region_has_one_and_not_again_while_nothing_changed() {
        Town town = Town.withModel();
        town.does(Town.ADMIN, Papers.global());
        town.does(Town.agent(Town.AP), Papers.policy(Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE)));
        town.does(Town.agent(Town.EU), Papers.policy(Town.EU));
        assertThat(plan(town).due()).isEmpty();
        town.does(Town.agent(Town.US), Papers.policy(Town.US));
        assertThat(commands(town)).containsExactly(new Command.AssembleCandidate(1, 600_000));
        carryOut(town);
        assertThat(plan(town).due()).isEmpty();
        assertThat(plan(town).clock()).as("a candidate's deadline runs").isTrue();
        town.does(Town.agent(Town.EU),
                new Command.VoteOnCandidate(1, 1, Town.EU, false,
                        List.of(new PolicySet.Objection(Town.AP, "spec.strategy", "allAtOnce", "none")),
                        Town.signed(Town.EU)));
        assertThat(plan(town).due()).isEmpty();
        assertThat(plan(town).clock()).isFalse();
        assertThat(plan(town).reasons()).singleElement().satisfies(
                r -> assertThat(r.detail()).startsWith("ap-south's policy is left out: eu-west rejects"));
        town.proposes(Papers.regionPolicy(Town.AP));
        assertThat(commands(town)).containsExactly(new Command.AssembleCandidate(1, 600_000));
    }

    @Test
    void a_rollout_is_led_through_steps_and_waves_to_its_end() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        assertThat(commands(town)).containsExactly(new Command.AdvanceRegion(id, Town.AP, 0),
                new Command.AdvanceRegion(id, Town.US, 0));
        for (int turns = 0; turns < 40 && town.rollout(id).state() == Rollout.State.RUNNING; turns++) {
            carryOut(town);
            town.confirmAll();
            town.passes(1_000);
            for (Region region : Town.REGIONS) {
                RegionRollout part = town.part(id, region);
                if (part.phase() == RegionRollout.Phase.CANARY && (part.passed() < part.step() || !part.promotable())) {
                    town.passed(id, region, true);
                }
            }
        }
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(plan(town)).isEqualTo(new Plan(List.of(), List.of(), false));
    }

    @Test
    void it_says_in_words_what_everything_waits_for() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        carryOut(town);
        assertThat(plan(town).reasons()).extracting(Plan.Reason::subject, Plan.Reason::rule).containsExactly(
                tuple(id + "/ap-south", "pause"), tuple(id + "/us-east", "pause"), tuple(id + "/eu-west", "wave"));
        assertThat(plan(town).clock()).isTrue();
    }

    @Test
    void a_step_that_a_closed_window_holds_up_is_taken_when_it_opens_though_nothing_else_happens() {
        var noon = new Window(Window.Kind.DENY, "0 12 * * *", 3_600_000, "UTC", "lunch", List.of());
        Town town = Town.serving(p -> p.with(new RegionPolicy.Gates(0, 0, List.of(), Actor.Role.APPROVER, List.of(),
                Optional.empty(), List.of(noon))), g -> g);
        town.rollout(Town.V2);
        Plan closed = planner.plan(town.state(), Town.NOON);
        assertThat(closed.due()).isEmpty();
        assertThat(closed.clock()).as("time goes on being told").isTrue();
        assertThat(planner.plan(town.state(), Town.NOON.plusSeconds(3_599)).due()).isEmpty();
        assertThat(planner.plan(town.state(), Town.NOON.plusSeconds(3_600)).due()).hasSize(2);
    }

    @Test
    void an_open_rollback_vote_stops_every_step_and_keeps_time_running() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V3);
        carryOut(town);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));
        town.passes(2_000);
        town.passed(id, Town.US, true);
        assertThat(plan(town).due()).isEmpty();
        assertThat(plan(town).clock()).isTrue();
    }

    @Test
    void asking_twice_for_the_same_step_is_the_same_request_and_a_later_step_is_another() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        List<String> first = plan(town).due().stream().map(Plan.Due::requestId).toList();
        assertThat(plan(town).due()).extracting(Plan.Due::requestId).isEqualTo(first);
        carryOut(town);
        town.passes(2_000);
        town.passed(id, Town.AP, true);
        assertThat(plan(town).due()).hasSize(1).extracting(Plan.Due::requestId).doesNotContainAnyElementsOf(first);
    }

    private Plan plan(Town town) {
        return planner.plan(town.state(), NOW);
    }

    private List<Command> commands(Town town) {
        return plan(town).due().stream().map(Plan.Due::command).toList();
    }

    private void carryOut(Town town) {
        plan(town).due().forEach(due -> town.does(planner.actor(), due.command()));
    }

    @Test
    void a_region_that_stays_silent_while_it_has_steps_left_is_given_up() {
        Town town = Town.serving();
        town.rollout(Town.V2);
        carryOut(town);
        town.confirmAll();
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        List.of(Town.US, Town.EU).forEach(r -> town.does(Town.agent(r), new Command.SendHeartbeat(r)));
        assertThat(plan(town).clock()).isTrue();
        assertThat(commands(town)).containsExactly(new Command.GiveUpRegion(Town.AP));
    }

    @Test
    void a_region_that_was_silent_in_its_freeze_is_given_up_before_it_takes_a_step() {
        Town town = Town.serving();
        Instant end = NOW.plus(Duration.ofHours(1));
        town.does(Town.OPERATOR, new FreezeRollouts(new FreezeId("01JAAAAAAAAAAAAAAAAAA00001"), end, List.of(Town.AP),
                List.of(), "maintenance"));
        town.rollout(Town.V2, Town.AP);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);

        Plan atTheEnd = planner.plan(town.state(), end.plusMillis(1));
        assertThat(atTheEnd.due()).isEmpty();
        assertThat(atTheEnd.clock()).isTrue();
        town.at(end.plusMillis(1));
        town.passes(500);
        assertThat(commands(town)).startsWith(new Command.GiveUpRegion(Town.AP));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_region_in_hundreds_of_rollouts_leaves_them_all_in_entries_that_fit_the_audit_log(boolean silent) {
        Town town = Town.serving(policy -> policy, global -> new GlobalPolicy(global.waves(), global.barrier(),
                global.bakeMillis(), 1_000, global.policyQuorum(), global.rollbackVote()));
        List<RolloutId> rollouts = IntStream.range(0, 200).mapToObj(i -> firstRollout(town, i)).toList();
        if (silent) {
            town.passes(GlobalPolicy.REGION_LOST_AFTER);
            town.does(planner.actor(), new Command.GiveUpRegion(Town.AP));
        } else {
            town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "new machines"));
        }
        var more = new Command.GiveUpRegion(Town.AP);
        for (int turns = 0; turns < 20 && commands(town).contains(more); turns++) {
            assertThat(town.last().toString()).hasSizeLessThan(EntryBundle.MAX_ENTRY_BYTES / 2);
            town.does(planner.actor(), more);
        }
        assertThat(town.last()).hasSizeLessThan(rollouts.size());
        assertThat(commands(town)).doesNotContain(more);
        assertThat(rollouts).allMatch(id -> town.part(id, Town.AP).phase() == RegionRollout.Phase.ROLLED_BACK);
    }

    private static RolloutId firstRollout(Town town, int number) {
        var model = new ModelName("model-" + number);
        Command.RegisterVersion like = Town.version(Town.V1);
        town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
        town.does(Town.OPERATOR, new Command.RegisterVersion(model, Town.V1, "", like.artifacts(), like.ioSchema(),
                like.lineage(), like.metrics()));
        List.of(Town.AP, Town.EU)
                .forEach(region -> town.does(Town.node(region), new Command.ConfirmArtifacts(model, Town.V1, region)));
        var id = new RolloutId(String.format(Locale.ROOT, "01JB%022d", number));
        town.does(Town.OPERATOR, new Command.RequestRollout(id, model, Town.V1, List.of(Town.AP), ""));
        town.doesAt(Town.APPROVER, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
        return id;
    }
}
