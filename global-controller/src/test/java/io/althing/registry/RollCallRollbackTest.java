package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A region monitors v3 when a roll call says that its agent b has rolled v3 back. */
class RollCallRollbackTest {
    private final Town town = Town.serving(p -> p.with(new RegionPolicy.Monitoring(200, 60_000)), g -> g);

    @Test
    void the_leader_does_not_end_the_monitoring() {
        RolloutId id = rolledBack(town);
        var passed = new Command.ReportStepPassed(id, AP, Papers.regionPolicy(AP).steps().size(),
                Papers.evidence(town.part(id, AP).lastCheck() + 1, 0), true, Town.signed(AP));
        assertCause(town.refused(Town.agent(AP), passed)).has(Wait.AgentRolledBack.class, "ap-south", "b", "ap-south");
        assertThat(town.waits(id, AP)).contains("rolled");
    }

    @Test
    void a_rollback_of_the_holdback_sends_it_further_back() {
        rolledBack(town);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), AP));
        assertThat(town.target(AP).stable()).contains(Town.V1);
    }

    @Test
    void a_second_try_that_the_agent_rolled_back_is_the_last_rollback_target() {
        secondTryRolledBack();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3), AP));
        assertThat(town.target(AP).stable()).contains(Town.V1);
    }

    @Test
    void a_second_try_stays_the_last_rollback_target_after_a_hold() {
        secondTryRolledBack();
        town.does(Town.OPERATOR, new Command.HoldRegion(AP, "odd"));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3), AP));
        assertThat(town.target(AP).stable()).contains(Town.V1);
    }

    @Test
    void a_second_try_stays_the_last_rollback_target_after_the_other_agents_took_the_region_out() {
        secondTryRolledBack(AP);
        var less = new ServingTarget.Actual(town.target(AP).index(), Optional.of(Town.V3), Optional.empty(), 0,
                Town.NOON);
        town.does(Town.agent(AP), new Command.ReportActual(Town.DIGITS, AP, less, "b fell silent", Town.signed(AP)));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        assertThat(town.target(AP).stable()).contains(Town.V1);
        assertThat(town.target(Town.EU).stable()).contains(Town.V2);
    }

    @Test
    void a_region_returns_to_a_second_try_if_it_has_no_other_version() {
        secondTryRolledBack();
        town.does(Town.OPERATOR, new Command.HoldRegion(AP, "odd"));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1)));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3), AP));
        assertThat(town.target(AP).stable()).contains(Town.V2);
    }

    @Test
    void an_absence_sends_all_users_back() {
        Town switched = Town.serving(p -> p.with(new RegionPolicy.Monitoring(0, 60_000)), g -> g);
        rolledBack(switched);
        switched.absent(AP);
        assertThat(switched.target(AP).stable()).contains(Town.V2);
    }

    @Test
    void a_hold_sends_all_users_back() {
        Town switched = Town.serving(p -> p.with(new RegionPolicy.Monitoring(0, 60_000)), g -> g);
        rolledBack(switched);
        switched.does(Town.OPERATOR, new Command.HoldRegion(AP, "odd"));
        assertThat(switched.target(AP).stable()).contains(Town.V2);
    }

    @Test
    void a_full_list_drops_another_silent_agent() {
        rolledBack(town);
        join(15);
        town.does(Town.agent(AP), call("new", revision("b"), revision("a1")));
        assertThat(agents().members()).extracting(member -> member.report().name()).contains("b", "new")
                .doesNotContain("a1");
    }

    @Test
    void a_new_agent_gets_the_last_place_only_once_the_region_has_left_the_rollout() {
        rolledBack(town);
        join(15);
        town.does(Town.agent(AP), call("a0", revision("b")));
        assertCause(town.refused(Town.agent(AP), call("new"))).has(RegionRefusal.TOO_MANY_AGENTS, 16);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3), AP));
        town.does(Town.agent(AP), call("new"));
    }

    private void secondTryRolledBack(Region... regions) {
        town.live(Town.V2);
        town.live(Town.V3);
        RolloutId again = town.rollout(Town.V2, regions);
        town.confirmAll();
        town.promote(again, AP);
        town.does(Town.agent(AP), report("b", List.of(again), 0, List.of()));
    }

    private static RolloutId rolledBack(Town town) {
        town.live(Town.V2);
        RolloutId id = town.rollout(Town.V3);
        town.confirmAll();
        town.promote(id, AP);
        town.does(Town.agent(AP), report("b", List.of(id), 0, List.of()));
        return id;
    }

    /** The first of them makes a roll call that no other answers. */
    private void join(int agents) {
        IntStream.range(0, agents).forEach(i -> town.does(Town.agent(AP), report("a" + i, List.of(), 0, List.of())));
        town.does(Town.agent(AP), call("a0"));
    }

    private static Command call(String name, Long... silent) {
        return report(name, List.of(), 1, List.of(silent));
    }

    private static Command report(String name, List<RolloutId> rolledBack, long call, List<Long> silent) {
        return new Command.ReportAgent(AP,
                new AgentReport(name, name, Optional.empty(), List.of(), List.of(), rolledBack, false), call, silent,
                Town.signed(AP));
    }

    private long revision(String name) {
        return agents().find(name, name).orElseThrow().revision();
    }

    private RegionAgents agents() {
        return town.state().get(Table.AGENTS, AP.value()).orElseThrow();
    }
}
