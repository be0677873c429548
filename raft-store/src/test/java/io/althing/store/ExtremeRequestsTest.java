package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.codec.MalformedMessage;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tells the stories in which every command is accepted, and before each command asks for the same with one value changed to an extreme: each
 * component of each command in turn, found by reflection.
 */
class ExtremeRequestsTest {
    private static final Codecs CODECS = Codecs.create();
    private static final int AFTERWARDS = 5;

    private final List<String> halting = new ArrayList<>();
    private int asked;
    private int accepted;

    @Test
    @Tag("long")
    void every_command_with_every_extreme_value_has_an_outcome_and_replicas_stay_equal() {
        var done = new HashSet<Class<?>>();
        for (Town story : AuditReplayTest.stories()) {
            var town = new Twins();
            List<Proposal> proposals = story.asked();
            for (int i = 0; i < proposals.size(); i++) {
                if (done.add(proposals.get(i).command().getClass())) {
                    around(town, proposals.get(i), proposals.subList(i, Math.min(i + AFTERWARDS, proposals.size())));
                }
                town.apply(proposals.get(i));
            }
        }
        assertThat(halting).as(asked + " asked, " + accepted + " accepted").isEmpty();
        assertThat(Town.commands()).filteredOn(kind -> !done.contains(kind)).as("the hand-over alone writes this one")
                .containsExactly(Command.RaiseFeatureLevel.class);
        assertThat(accepted).isGreaterThan(100);
    }

    private void around(Twins town, Proposal usual, List<Proposal> next) {
        for (Extremes.Changed<Proposal> extreme : Extremes.of(usual)) {
            String name = usual.command().getClass().getSimpleName() + " " + extreme.where();
            encoded(extreme.whole()).ifPresent(bytes -> ask(town.copy(), name, bytes, next));
        }
    }

    /** Empty if no message can hold it, so that nobody can send it. */
    private static Optional<byte[]> encoded(Proposal proposal) {
        try {
            return Optional.of(CODECS.proposals().encode(proposal));
        } catch (MalformedMessage e) {
            return Optional.empty();
        }
    }

    private void ask(Twins town, String name, byte[] bytes, List<Proposal> next) {
        asked++;
        try {
            Outcome outcome = town.apply(bytes).outcome();
            require(name, outcome);
            if (outcome instanceof Outcome.Accepted) {
                accepted++;
                next.forEach(
                        proposal -> require(name + ", then " + proposal.command(), town.apply(proposal).outcome()));
                Table.all().forEach(table -> read(town.state(), table));
            }
        } catch (RuntimeException | Error e) {
            halting.add(name + ": " + e);
        }
    }

    private void require(String name, Outcome outcome) {
        if (outcome instanceof Outcome.Rejected rejected && rejected.rejection().equals(Evaluator.IMPOSSIBLE)) {
            halting.add(name);
        }
    }

    private static <T> void read(RegistryState state, Table<T> table) {
        state.all(table, "");
    }
}
