package io.althing.chaos.users;

import io.althing.chaos.sim.part.SimPeople;
import io.althing.chaos.sim.part.SimPeople.Wish;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.WaitSentences;
import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Somebody who looks at a rollout now and then and types what {@code althing rollout show} names, knowing nothing else. So whatever waits for a person
 * without saying so waits for ever.
 */
final class Operator {
    private static final long APART = 3_000_000_000L;

    private final Town town;
    private final RolloutId id;
    private final long slowness;
    private String saw = "";
    private boolean typing;
    private final List<String> story = new ArrayList<>();

    /** @param slowness how long a person takes to do what was read, nanoseconds */
    Operator(Town town, RolloutId id, long slowness) {
        this.town = town;
        this.id = id;
        this.slowness = slowness;
    }

    void begin() {
        town.agenda().after(APART, "operator", () -> {
            if (rollout().filter(r -> r.state().ended()).isEmpty()) {
                look();
                begin();
            }
        });
    }

    /** What was read, and when. */
    List<String> story() {
        return List.copyOf(story);
    }

    /** The rollout as the registry shows it. */
    Optional<Rollout> rollout() {
        return town.read(state -> state.get(Table.ROLLOUTS, id.value()));
    }

    /** What it waits for, in the words that people read. */
    String waits() {
        return awaited().map(Wait::detail).orElse("");
    }

    private Optional<Wait> awaited() {
        return town.read(state -> StepGates.next(state, id, Town.region(),
                state.get(Table.CLOCK, Table.ONLY).map(c -> c.agreedMillis()).orElse(0L)));
    }

    /** The command that the wait's sentence names for going on. */
    private Optional<Command> named(Wait wait) {
        return switch (wait) {
            case Wait.Person _,Wait.ClosedWindow _ -> Optional.of(new Command.PromoteRollout(id, "it looks well"));
            case Wait.NotRunning stands when stands.state() == Rollout.State.PAUSED ->
                Optional.of(new Command.ResumeWithoutEvidence(id, "it looks well"));
            default -> Optional.empty();
        };
    }

    private boolean drifted() {
        return town.read(state -> state.get(Table.REGION_ROLLOUTS, Table.key(id, Town.region())))
                .filter(part -> part.findings().contains(Finding.DRIFT)).isPresent();
    }

    private void look() {
        rollout().ifPresent(rollout -> {
            String now = rollout.state() + ": " + awaited().map(WaitSentences::brief).orElse("");
            if (!now.equals(saw)) {
                story.add("%d s: %s: %s".formatted(town.agenda().now() / 1_000_000_000, rollout.state(), waits()));
            }
            saw = now;
            if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
                town.ask(new Wish(rollout.approvals().isEmpty() ? SimPeople.ANNA : SimPeople.ADAM,
                        Optional.of(rollout.revision()),
                        new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""), receipt -> {}));
            } else if (rollout.state() == Rollout.State.PAUSED && drifted()) {
                types(new Command.AbortRollout(id, "its answers are wrong"));
            } else if (!typing) {
                awaited().flatMap(this::named).ifPresent(command -> {
                    typing = true;
                    town.agenda().after(slowness, "command", () -> {
                        typing = false;
                        types(command);
                    });
                });
            }
        });
    }

    /** Enters a command about the rollout, which the command line sends with the revision that it reads first. Who reads of drift does not resume. */
    void types(Command command) {
        if ((command instanceof Command.ResumeRollout || command instanceof Command.ResumeWithoutEvidence)
                && drifted()) {
            return;
        }
        town.ask(new Wish(SimPeople.OLGA, rollout().map(Rollout::revision), command, receipt -> {}));
    }
}
