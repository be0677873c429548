package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What people are told of a region that has not heard of a rollback. */
class UnconfirmedRollbackTest {
    private final Town town = Town.serving();

    private String told(RolloutId id, Region region) {
        return ToldWaits.of(town.state(), id, region, StepGates.clock(town.state(), Town.NOON)).orElseThrow()
                .detail();
    }

    @Test
    void the_rollout_waits_for_it_until_it_confirms() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(V2)));

        assertThat(told(id, AP)).contains("ap-south has not confirmed yet", "may still serve");
        assertThat(told(id, Town.EU)).as("it never had the version").doesNotContain("may still serve");
        town.confirm(AP);
        assertThat(told(id, AP)).doesNotContain("may still serve");
    }

    @Test
    void the_wait_for_a_region_that_was_taken_out_names_its_end() {
        Town running = Town.serving();
        RolloutId id = running.rollout(Town.V2);
        running.advance(id, Town.AP);
        running.confirmAll();
        running.does(Town.OPERATOR, new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V2), Optional.empty(),
                List.of(Town.AP), "its agent is down"));

        assertThat(ToldWaits.of(running.state(), id, Town.AP, StepGates.clock(running.state(), Town.NOON))
                .orElseThrow().detail())
                .contains("has not confirmed", "end by up to", "althing region absent ap-south");

        running.absent(Town.AP);
        assertThat(ToldWaits.of(running.state(), id, Town.AP, StepGates.clock(running.state(), Town.NOON))
                .orElseThrow().detail()).doesNotContain("end by up to");
    }
}
