package io.althing.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.Outbox;
import io.althing.policy.PolicyFile;
import io.althing.registry.Cause;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.command.Bounds;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.WatchView;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What an agent tells the registry of policies, and by its own. In its region, agent a leads and b stands by. */
class PolicyPlanTest {
    private static final Region AP = new Region("ap-south");
    private static final Region EU = new Region("eu-west");
    private static final Region US = new Region("us-east");

    private final PolicyFile.Result.ForRegion own = file(AP, List.of("""
            {signals: {drift: pause, risk: vote}, analysis: {onNoData: inconclusive},
              accepts: {others: {maxFirstWeight: 25, minFirstPause: 1m, forbidStrategies: [allAtOnce]}}}"""));
    private Optional<RegionPolicyFile> known = Optional.empty();
    private List<RegionPolicy> changed = List.of();

    @Test
    void of_agents_that_read_one_file_differently_only_the_leader_replaces_the_other_s_reading() {
        RegionPolicy other = Policies.builtIn(AP);
        known = Optional.of(new RegionPolicyFile(other, other.digest(), own.file().digest(), Optional.empty(),
                Optional.empty(), 7));
        assertThat(commands("a")).singleElement().isInstanceOf(Command.ProposeRegionPolicy.class);
        assertThat(commands("b")).isEmpty();
    }

    @Test
    void a_standby_proposes_a_changed_file() {
        PolicyFile.Result.ForRegion former = file(AP, List.of("{}"));
        known = Optional.of(new RegionPolicyFile(former.policy(), former.digest(), former.file().digest(),
                Optional.empty(), Optional.empty(), 7));
        assertThat(commands("b")).singleElement().isInstanceOf(Command.ProposeRegionPolicy.class);
    }

    @Test
    void a_vote_with_many_objections_fits_and_names_each_region_that_it_objects_to() {
        changed = Stream.of(EU, US).map(region -> file(region, IntStream.range(0, 36)
                .mapToObj(i -> "{" + (i == 0 ? "" : "selector: {models: [m" + i + "]}, ")
                        + "strategy: {canary: {steps: [{setWeight: " + (30 + i) + "}, {pause: {duration: " + (i + 1)
                        + "s}}, {setWeight: 100}]}}}")
                .toList()).policy()).toList();
        var agent = new Actor("agent", Actor.Kind.AGENT, Optional.of(AP), List.of(Actor.Role.AGENT), "token",
                Optional.empty());
        assertThat(commands("a")).last().isInstanceOfSatisfying(Command.VoteOnCandidate.class, vote -> {
            assertThat(Bounds.refusal(new Proposal("vote", agent, new NodeId("ap-1"), Optional.empty(), vote)))
                    .isEmpty();
            assertThat(vote.objections()).extracting(PolicySet.Objection::region).containsOnly(EU, US);
        });
    }

    @Test
    void what_a_person_must_decide_is_told_once_a_paused_rollout_goes_on() {
        assertThat(told(Rollout.State.PAUSED)).contains(Finding.RISK).doesNotContain(Finding.INCONCLUSIVE,
                Finding.NO_DATA, Finding.DRIFT);
        assertThat(told(Rollout.State.RUNNING)).containsExactly(Finding.values());
    }

    private List<Finding> told(Rollout.State state) {
        var id = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
        var rollout = new Rollout(id, new ModelName("digits"), new VersionId("v2"), Rollout.Kind.CANARY, 1,
                List.of(AP), "salt", state, "olga", List.of("olga"), "", List.of(), Optional.empty(), Optional.empty(),
                new Cause.Text(""), Instant.EPOCH, Optional.empty(), 1);
        var part = new RegionView.Part(rollout, RegionRollout.waiting(id, AP, Optional.empty(), 0, 1), own.policy());
        return Stream.of(Finding.values())
                .filter(finding -> !FindingPlan.tell(situation("a"), part, finding, "because").isEmpty()).toList();
    }

    private List<Command> commands(String agent) {
        return PolicyPlan.actions(situation(agent)).stream().map(action -> ((AgentAction.Tell) action).command())
                .toList();
    }

    private AgentPlan.Situation situation(String agent) {
        var agents = new RegionAgents(AP, 1, Optional.of(own.file().digest()), List.of(member("a"), member("b")));
        var candidate = new PolicySet(2, 2, new TreeMap<>(), own.digest(),
                changed.stream().map(RegionPolicy::region).toList(), PolicySet.State.CANDIDATE, 0, List.of(), 8);
        var view = new RegionView(AP, "town", 9, 0, 1, List.of(), List.of(), List.of(),
                changed.isEmpty() ? Optional.empty() : Optional.of(candidate),
                Stream.concat(Stream.of(own.policy()), changed.stream()).toList(), known,
                Policies.builtInGlobal(List.of(AP, EU, US)), new TreeMap<>(),
                new RegionView.Reports(Optional.empty(), List.of(), Optional.of(agents),
                        new WatchView(List.of(), List.of())),
                List.of(), List.of(), Optional.empty());
        var local = new LocalState(AP, Optional.of(own), new LocalState.Contact(0, true, 0), Map.of(), Set.of(),
                Map.of(), Set.of(), Set.of(), Map.of(), Outbox.empty(), Map.of(), Map.of(),
                new LocalState.Asked(Set.of(), Set.of()), Map.of(), Map.of(),
                new LocalState.RollCall(Optional.of(agent), agent, Duration.ZERO, Map.of()));
        return new AgentPlan.Situation(view, local, new AgentTime(0, Instant.EPOCH), new TreeMap<>());
    }

    private RegionAgents.Member member(String name) {
        return new RegionAgents.Member(
                new AgentReport(name, name, Optional.of(own.file().digest()), List.of(), List.of(), List.of(), false),
                0, 1, Instant.EPOCH, false);
    }

    private static PolicyFile.Result.ForRegion file(Region region, List<String> specs) {
        String text = specs.stream().map(spec -> "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: "
                + region + "}\nspec: " + spec + "\n").collect(Collectors.joining("---\n"));
        return (PolicyFile.Result.ForRegion) PolicyFile.read("policy.yaml", text.getBytes(StandardCharsets.UTF_8));
    }
}
