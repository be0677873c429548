package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.Outbox;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeveralAgentsTest {
    private final World world;
    private final Station a;

    SeveralAgentsTest(@TempDir Path dir) throws IOException {
        world = new World(dir);
        world.writePolicy(World.AP, "ap-south", text -> text.replace("after: 5s", "after: 5m"));
        a = world.serving().station(World.AP).named();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private Station standby(FakeRouter router) throws IOException {
        Station b = world.second(World.AP, router).named();
        world.passes(3_000);
        assertThat(living()).containsExactly("a", "b");
        return b;
    }

    private RegionAgents agents() {
        return world.read(state -> state.get(Table.AGENTS, World.AP.value())).orElseThrow();
    }

    private List<String> living() {
        return agents().living().stream().map(member -> member.report().name()).toList();
    }

    private RolloutId canary(VersionId version, Region... regions) {
        RolloutId id = world.rollout(version, regions);
        world.until("the canary runs", () -> world.weight(World.AP) > 0);
        world.passes(300);
        return id;
    }

    private void reaches(RolloutId id, Rollout.State state) {
        world.until("the rollout is " + state, () -> world.state(id) == state);
    }

    @Test
    void both_follow_a_rollout_and_then_write_nothing() throws IOException {
        Station b = standby(new FakeRouter());
        reaches(canary(World.V2, World.AP), Rollout.State.SUCCEEDED);
        assertThat(b.router.actual(World.DIGITS).stable()).contains(World.V2);
        world.passes(1_000);
        RegionAgents before = agents();
        world.passes(15_000);
        assertThat(agents()).isEqualTo(before);
        assertThat(StatusPage.json(b.status())).contains("\"name\":\"b\",\"role\":\"standby\"");
    }

    @Test
    void the_standby_finishes_the_rollout_of_a_killed_leader() throws IOException {
        standby(new FakeRouter());
        RolloutId id = canary(World.V2, World.AP);
        a.down = true;
        reaches(id, Rollout.State.SUCCEEDED);
        assertThat(living()).containsExactly("b");
    }

    @Test
    void a_pass_that_arrives_after_the_lease_has_ended_raises_nothing() throws IOException {
        standby(new FakeRouter()).traffic.silent.addAll(List.of(World.V1, World.V2));
        a.link.holdsFenced = true;
        RolloutId id = canary(World.V2, World.AP);
        world.until("a reports a pass", a.link::holds);
        a.down = true;
        world.until("b leads", () -> living().equals(List.of("b")));
        a.link.now(FakeLink.Trouble.NONE);
        world.passes(1_000);
        assertThat(world.part(id, World.AP).passed()).isNegative();
    }

    @Test
    void a_woken_leader_only_lowers_and_stands_by() throws IOException {
        standby(new FakeRouter());
        RolloutId id = canary(World.V2, World.AP);
        a.down = true;
        world.until("b passes the step", () -> world.part(id, World.AP).step() > 0);
        world.abort(id);
        int before = a.router.history().size();
        a.down = false;
        world.passes(1_000);
        assertThat(a.router.history().stream().skip(before)).isNotEmpty().allMatch(actual -> actual.canary().isEmpty());
        assertThat(living()).containsExactly("b", "a");
    }

    @Test
    void a_woken_agent_without_quorum_does_not_put_its_old_versions_on_a_shared_router() throws IOException {
        standby(a.router);
        RolloutId id = canary(World.V2, World.AP);
        a.down = true;
        reaches(id, Rollout.State.SUCCEEDED);
        a.link.now(FakeLink.Trouble.CUT);
        int before = a.router.history().size();
        world.sleeps(Duration.ofMinutes(6));
        a.down = false;
        world.passes(1_000);
        assertThat(Outbox.of(a.journal.entries()).all()).isNotEmpty();
        assertThat(a.router.history()).hasSize(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_agent_that_starts_at_a_node_that_is_behind_takes_no_users_from_a_shared_router(boolean inFirstStep)
            throws IOException {
        Station b = standby(a.router);
        b.down = !inFirstStep;
        RolloutId id = canary(World.V2, World.AP);
        b.down = true;
        world.until("the second step", () -> world.weight(World.AP) == 2_500);
        world.pause(id);
        b.link.now(FakeLink.Trouble.CUT);
        b.restart();
        b.down = false;
        world.passes(3_000);
        assertThat(world.weight(World.AP)).isEqualTo(2_500);
    }

    @Test
    void it_still_takes_off_a_canary_whose_rollback_its_node_knows() throws IOException {
        RolloutId id = canary(World.V2, World.AP);
        ActualWeights old = a.router.actual(World.DIGITS);
        world.abort(id);
        world.passes(1_000);
        a.link.now(FakeLink.Trouble.CUT);
        a.router.apply(new RouteTarget(World.DIGITS, Long.MAX_VALUE, old.stable(), old.canary()));
        a.restart();
        world.passes(1_000);
        assertThat(world.serves(World.AP, World.V1)).isTrue();
    }

    @Test
    void it_still_takes_off_a_canary_that_it_has_rolled_back_by_itself() throws IOException {
        canary(World.V2, World.AP);
        world.passes(1_000);
        ActualWeights old = a.router.actual(World.DIGITS);
        a.link.now(FakeLink.Trouble.CUT);
        a.traffic.failing.add(World.V2);
        world.until("the rollback", () -> a.router.actual(World.DIGITS).canary().isEmpty());
        a.router.apply(
                new RouteTarget(World.DIGITS, Long.MAX_VALUE, old.stable(), old.canary().map(was -> was.at(2_500))));
        a.restart();
        world.passes(1_000);
        assertThat(a.router.actual(World.DIGITS).canary()).isEmpty();
    }

    @Test
    void an_agent_without_quorum_takes_no_check_once_a_shared_router_has_the_next_rollout() throws IOException {
        Station b = standby(a.router);
        RolloutId id = canary(World.V2, World.AP);
        b.traffic.silent.addAll(List.of(World.V1, World.V2));
        b.link.now(FakeLink.Trouble.DOWN);
        reaches(id, Rollout.State.SUCCEEDED);
        canary(World.V3, World.AP);
        world.passes(6_000);
        long checks = b.status().analyses().getFirst().state().evidence().check();
        world.passes(20_000);
        assertThat(b.status().analyses().getFirst().state().evidence().check()).isEqualTo(checks);
        assertThat(b.status().troubles()).isEmpty();
    }

    @Test
    void harm_that_only_the_standby_sees_rolls_both_back_at_half_of_alpha() throws IOException {
        Station b = standby(new FakeRouter());
        b.accuracy.put(World.V2, 0.6);

        RolloutId id = canary(World.V2, World.AP);
        world.passes(1_000);
        assertThat(b.status().analyses().getFirst().state().words()).contains("needs 1 in 100");
        reaches(id, Rollout.State.RECOVERED);
        var vote = world.events(Event.VoteCast.class).getFirst().vote();
        assertThat(vote.basis()).contains("fewer than 1 of " + vote.evidence().rollback().oneIn() + " rollouts");
        assertThat(vote.evidence().rollback().toDouble()).isGreaterThanOrEqualTo(Math.log(100));
        assertThat(world.serves(World.AP, World.V1)).isTrue();
    }

    @Test
    void the_standby_votes_for_rollback_although_the_leader_sees_no_harm() throws IOException {
        standby(new FakeRouter()).traffic.failing.add(World.V2);
        RolloutId id = canary(World.V2, World.AP);
        world.callVote(id);
        reaches(id, Rollout.State.RECOVERED);
    }

    @Test
    void a_rollback_waits_for_no_lease_and_a_person_is_told_of_the_silent_agent() throws IOException {
        standby(new FakeRouter());
        RolloutId id = canary(World.V3, World.AP);
        a.down = true;
        reaches(id, Rollout.State.ROLLING_BACK);
        assertThat(living()).containsExactly("a", "b");
        reaches(id, Rollout.State.RECOVERED);
        assertThat(agents().advice()).singleElement().asString().contains("agent a of ap-south is silent");
    }

    @Test
    void a_rollback_is_not_confirmed_while_a_living_agent_serves_the_version() throws IOException {
        Station b = standby(new FakeRouter());
        RolloutId id = canary(World.V2, World.AP);
        b.router.breaks(true);
        world.abort(id);
        world.passes(20_000);
        assertThat(confirmed()).isFalse();
        b.router.breaks(false);
        world.until("it is confirmed", this::confirmed);
    }

    /** The standby misses the rollback of the stable version, and returns while it cannot load the way back. */
    private Station backWithTheVersion() throws IOException {
        Station b = standby(new FakeRouter());
        reaches(canary(World.V2, World.AP), Rollout.State.SUCCEEDED);
        b.down = true;
        assertThat(world.asks(World.ADMIN, Optional.empty(),
                new Command.RollbackModel(World.DIGITS, Optional.of(World.V2), Optional.empty(), List.of(), "harm")))
                .isTrue();
        world.until("it is confirmed", this::confirmed);
        world.passes(60_000);
        b.host.upstream = true;
        world.away.add(World.V1);
        b.down = false;
        world.passes(10_000);
        assertThat(b.router.actual(World.DIGITS).stable()).contains(World.V2);
        return b;
    }

    @Test
    void an_agent_that_returns_is_named_until_it_has_left_the_version_that_was_rolled_back() throws IOException {
        Station b = backWithTheVersion();
        assertThat(agents().advice()).singleElement().asString().contains("agent b of ap-south");

        world.away.clear();
        world.until("b is back", () -> living().contains("b"));
        assertThat(b.router.actual(World.DIGITS).stable()).contains(World.V1);
    }

    @Test
    void it_is_still_named_after_it_has_reported_that_it_cannot_serve_the_way_back() throws IOException {
        Station b = backWithTheVersion();
        world.passes(150_000);
        assertThat(b.router.actual(World.DIGITS).stable()).contains(World.V2);
        assertThat(agents().advice()).singleElement().asString().contains("agent b of ap-south");
    }

    /** A rollout of another model makes the region call the roll. */
    private void joins(ModelName other) {
        a.link.now(FakeLink.Trouble.DISTANCE);
        world.register(other);
        world.rollout(other, World.V2, World.AP);
        world.until("b is back", () -> living().contains("b"));
    }

    private Optional<ServingTarget.Fault> fault() {
        return world.read(state -> state.get(Table.TARGETS, Table.key(World.DIGITS, World.AP)))
                .flatMap(ServingTarget::fault);
    }

    @Test
    @Tag("long")
    void it_reports_again_what_it_cannot_serve_after_the_region_has_confirmed_without_it() throws IOException {
        Station b = backWithTheVersion();
        joins(new ModelName("second"));
        world.until("b reports its fault", () -> fault().isPresent());
        b.down = true;
        world.until("the leader confirms without b", () -> fault().isEmpty());
        b.down = false;
        joins(new ModelName("third"));
        world.until("b reports its fault again", () -> fault().isPresent());
    }

    @Test
    void a_stop_after_a_fault_is_confirmed_without_the_agent_that_is_gone() throws IOException {
        Station b = backWithTheVersion();
        joins(new ModelName("second"));
        world.until("b reports its fault", () -> fault().isPresent());
        b.down = true;
        assertThat(world.asks(World.ADMIN, Optional.empty(), new Command.StopServing(World.DIGITS, List.of(), "harm")))
                .isTrue();
        world.passes(20_000);
        assertThat(confirmed()).isTrue();
        assertThat(agents().advice()).singleElement().asString().contains("agent b of ap-south");
    }

    @Test
    void it_joins_and_leads_when_the_region_has_work_and_the_leader_is_gone() throws IOException {
        backWithTheVersion();
        a.down = true;
        world.rollout(World.V3, World.AP);
        world.passes(20_000);
        assertThat(living()).containsExactly("b");
    }

    @Test
    void two_running_agents_of_one_name_say_so() throws IOException {
        Station twin = world.second(World.AP, new FakeRouter()).named("a");
        world.passes(3_000);
        assertThat(List.of(a, twin)).allSatisfy(agent -> assertThat(agent.status().troubles()).singleElement()
                .asString().contains("another agent is named a, too"));
    }

    @Test
    void an_agent_without_a_name_says_that_the_file_of_one_that_is_gone_counts() {
        world.passes(3_000);
        a.down = true;
        world.writePolicy(World.AP, "ap-south");
        Station next = world.second(World.AP, new FakeRouter());
        world.passes(3_000);
        assertThat(next.status().troubles()).singleElement().asString().contains("not proposed", "forget-agent");
    }

    @Test
    void an_agent_that_replaces_one_of_its_name_has_no_trouble() throws IOException {
        world.passes(3_000);
        a.down = true;
        Station next = world.second(World.AP, new FakeRouter()).named("a");
        world.passes(3_000);
        assertThat(living()).containsExactly("a", "a");
        assertThat(next.status().troubles()).isEmpty();
    }

    @Test
    void the_warning_of_a_namesake_ends_in_an_idle_region_once_that_one_is_gone() throws IOException {
        Station twin = world.second(World.AP, new FakeRouter()).named("a");
        world.passes(3_000);
        a.down = true;
        world.passes(90_000);
        assertThat(living()).containsExactly("a");
        assertThat(twin.status().troubles()).isEmpty();
    }

    private boolean confirmed() {
        return world.read(state -> state.all(Table.TARGETS, "")).stream().allMatch(ServingTarget::confirmed);
    }

    @Test
    void a_leader_without_users_hands_over() throws IOException {
        standby(new FakeRouter());
        a.traffic.silent.addAll(List.of(World.V1, World.V2));
        reaches(canary(World.V2, World.AP), Rollout.State.SUCCEEDED);
        assertThat(living()).containsExactly("b", "a");
    }

    @Test
    void the_policy_file_that_changed_last_counts_also_after_restarts() throws IOException {
        Station b = standby(new FakeRouter());
        Files.writeString(b.file.orElseThrow(),
                Files.readString(b.file.orElseThrow()).replace("after: 5m", "after: 6m"));
        world.until("policy set 2", () -> world.actual() == 2);
        a.restart();
        b.down = true;
        world.passes(15_000);
        assertThat(world.actual()).isEqualTo(2);
        assertThat(a.status().troubles()).singleElement().asString().contains("give all agents the same file");
    }
}
