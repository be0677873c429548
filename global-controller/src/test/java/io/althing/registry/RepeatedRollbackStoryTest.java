package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whoever repeats a rollback or an abort learns who may still serve the version, and gets no advice that harms the others. */
class RepeatedRollbackStoryTest {
    private final Town town = Town.serving();

    private Rejection again() {
        return town.refused(OPERATOR, town.rollback(Optional.of(V2)));
    }

    private void rolledBackButInEu() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V1), EU));
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
    }

    @Test
    void only_the_region_without_a_way_back_is_advised_to_serve_nothing() {
        rolledBackButInEu();
        town.confirmAll();
        assertCause(again()).is(RollbackRefusal.NO_OTHER_VERSION_IN, "digits", "eu-west")
                .has(RollbackRefusal.SERVE_NOTHING).has(RollbackRefusal.STOP_COMMAND, "digits")
                .has(RollbackRefusal.REGIONS_OPTION, "eu-west")
                .has(RollbackRefusal.SERVED_WELL, "v1", "ap-south, eu-west, us-east")
                .has(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v2").endsWith(RollbackRefusal.TO_OPTION, "v1");
    }

    @Test
    void a_region_without_a_way_back_hides_none_that_has_not_confirmed() {
        rolledBackButInEu();
        town.confirm(US);
        assertCause(again()).has(RollbackRefusal.NOT_CONFIRMED, "ap-south");
    }

    @Test
    void a_region_that_is_to_serve_nothing_is_named_until_it_confirms() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        town.confirm(EU);
        town.confirm(US);
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(AP), "harm"));
        assertCause(again()).endsWith(RollbackRefusal.NOT_CONFIRMED, "ap-south");
        town.confirm(AP);
        assertCause(again()).endsWith(RollbackRefusal.GONE_EVERYWHERE);
    }

    @Test
    void a_second_abort_names_the_region_that_has_not_confirmed_the_first() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.confirm(AP);
        var abort = new Command.AbortRollout(id, "harm");
        town.does(OPERATOR, abort);
        assertCause(town.refused(OPERATOR, abort)).endsWith(RollbackRefusal.NOT_CONFIRMED, "ap-south");
    }

    @Test
    void a_second_abort_names_that_region_also_while_another_has_the_version_from_an_earlier_rollout() {
        RolloutId earlier = town.rollout(V2, US);
        town.promote(earlier, US);
        RolloutId id = town.rollout(V2, AP);
        town.advance(id, AP);
        town.confirm(AP);
        var abort = new Command.AbortRollout(id, "harm");
        town.does(OPERATOR, abort);
        assertCause(town.refused(OPERATOR, abort)).lacks(RollbackRefusal.TAKE_IT_BACK)
                .has(RollbackRefusal.STILL_SERVED, "v2", "us-east").has(RollbackRefusal.ROLL_BACK_THERE)
                .has(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v2").has(RollbackRefusal.REGIONS_OPTION, "us-east")
                .endsWith(RollbackRefusal.NOT_CONFIRMED, "ap-south");
    }

    @Test
    void a_late_abort_names_the_rollback_of_what_its_own_rollout_brought() {
        town.promote(town.rollout(V2, US), US);
        RolloutId id = town.rollout(V2, AP);
        town.promote(id, AP);

        assertCause(town.refused(OPERATOR, new Command.AbortRollout(id, "harm"))).has(RollbackRefusal.TAKE_IT_BACK)
                .has(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v2").has(RollbackRefusal.REGIONS_OPTION, "ap-south")
                .has(RollbackRefusal.ALSO_SERVED, "us-east");
    }

    @Test
    void a_late_abort_of_a_rollout_in_all_regions_names_the_rollback_that_quarantines() {
        assertCause(town.refused(OPERATOR, new Command.AbortRollout(town.live(V2), "harm")))
                .has(RollbackRefusal.TAKE_IT_BACK).endsWith(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v2");
    }

    @Test
    void a_late_abort_in_the_only_region_that_serves_the_model_names_that_rollback_too() {
        town.does(OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU, US), "not needed"));
        town.confirmAll();
        RolloutId id = town.rollout(V2, AP);
        town.promote(id, AP);

        assertCause(town.refused(OPERATOR, new Command.AbortRollout(id, "harm"))).has(RollbackRefusal.TAKE_IT_BACK)
                .endsWith(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v2");
    }

    @Test
    void a_late_abort_of_a_first_version_names_no_stop_while_the_next_is_monitored() {
        Town monitored = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000)),
                global -> global);
        RolloutId first = Rollout.current(monitored.state()).findFirst().orElseThrow().id();
        monitored.live(V2);

        assertCause(monitored.refused(OPERATOR, new Command.AbortRollout(first, "harm")))
                .endsWith(RollbackRefusal.ROLLBACK_COMMAND, "digits", "v1");
    }

    @Test
    void a_late_abort_names_the_stop_of_a_first_version() {
        RolloutId id = Rollout.current(town.state()).findFirst().orElseThrow().id();

        assertThat(town.refused(OPERATOR, new Command.AbortRollout(id, "harm")).detail())
                .contains("To serve nothing: althing model stop digits --regions ap-south,eu-west,us-east")
                .doesNotContain("althing rollback");
    }

    @Test
    void a_second_rollback_names_a_region_that_has_confirmed_and_whose_returning_agent_cannot_load_the_way_back() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        town.confirmAll();
        town.cannotServe(EU, V1, "no file");
        assertCause(again()).has(RollbackRefusal.AGENT_MAY_SERVE, "v2").endsWith(RollbackRefusal.UNABLE_REGION,
                "eu-west", "v1", "no file");
    }

    @Test
    void it_names_that_region_also_while_a_later_target_is_unconfirmed() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        town.confirmAll();
        town.advance(town.rollout(Town.V3, EU), EU);
        town.cannotServe(EU, V1, "no file");
        assertCause(again()).has(RollbackRefusal.AGENT_MAY_SERVE, "v2").endsWith(RollbackRefusal.UNABLE_REGION,
                "eu-west", "v1", "no file");
    }

    @Test
    void a_full_list_of_agents_keeps_the_one_that_fell_silent_last() {
        for (int call = 1; call <= 15; call++) {
            town.does(Town.agent(EU), Papers.rollCall(EU, "old-" + call, call - 1));
            long joined = town.state().get(Table.AGENTS, EU.value()).orElseThrow().living().getLast().revision();
            town.does(Town.agent(EU), Papers.rollCall(EU, "eu-1", call));
            town.does(Town.agent(EU), Papers.rollCall(EU, "eu-1", call, joined));
        }
        town.does(Town.agent(EU), Papers.rollCall(EU, "eu-2", 15));
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertCause(again()).has(RollbackRefusal.AGENT_IS_SILENT, "old-15", EU).lacks(RollbackRefusal.AGENT_IS_SILENT,
                "old-1");
    }

    private void anAgentOfEuFallsSilent() {
        town.does(Town.agent(EU), Papers.rollCall(EU, "eu-2", 0));
        long joined = town.state().get(Table.AGENTS, EU.value()).orElseThrow().members().getFirst().revision();
        town.does(Town.agent(EU), Papers.rollCall(EU, "eu-1", 1));
        town.does(Town.agent(EU), Papers.rollCall(EU, "eu-1", 1, joined));
    }

    @Test
    void a_second_rollback_names_the_silent_agent_without_which_a_region_has_confirmed() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        anAgentOfEuFallsSilent();
        town.confirmAll();
        assertCause(again()).endsWith(RollbackRefusal.AGENT_IS_SILENT, "eu-2", "eu-west", "v2");
    }

    @Test
    void a_second_abort_names_the_silent_agent() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        var abort = new Command.AbortRollout(id, "harm");
        town.does(OPERATOR, abort);
        anAgentOfEuFallsSilent();
        town.confirmAll();
        assertCause(town.refused(OPERATOR, abort)).endsWith(RollbackRefusal.AGENT_IS_SILENT, "eu-2", "eu-west", "v2");
    }

    @Test
    void a_second_stop_names_the_silent_agent() {
        var stop = new Command.StopServing(DIGITS, List.of(), "harm");
        town.does(OPERATOR, stop);
        anAgentOfEuFallsSilent();
        town.confirmAll();
        assertCause(town.refused(OPERATOR, stop)).endsWith(RollbackRefusal.AGENT_IS_SILENT, "eu-2", "eu-west",
                "digits");
    }
}
