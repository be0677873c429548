package io.althing.console.action;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Which regions a rollback or a stop takes out of rollouts, and what becomes of those rollouts.
 *
 * @param asked the regions that the request names; none for all
 */
record Departures(Preview before, Preview after, ModelName model, List<Region> asked) {
    static String words(Preview before, ModelName model, Outcome.Accepted accepted, List<Region> asked) {
        var after = new Preview(Registry.after(before.state(), accepted, Instant.now()), before.reader());
        return new Departures(before, after, model, asked).words(accepted);
    }

    private String words(Outcome.Accepted accepted) {
        List<Event.RegionRolledBack> left = Preview.events(accepted, Event.RegionRolledBack.class)
                .filter(each -> !asked.isEmpty()
                        || rollout(each.rollout()).filter(it -> it.state().analysed()).isPresent())
                .toList();
        return left.stream().map(this::leaves).distinct().collect(Collectors.joining())
                + left.stream().map(Event.RegionRolledBack::rollout).distinct().flatMap(id -> rollout(id).stream())
                        .map(it -> it.state() == Rollout.State.RUNNING ? goingOn(it) : after.resumption(it.id()))
                        .collect(Collectors.joining());
    }

    private Optional<Rollout> rollout(RolloutId id) {
        return after.state().get(Table.ROLLOUTS, id.value());
    }

    private String leaves(Event.RegionRolledBack left) {
        String which = rollout(left.rollout()).filter(it -> asked.isEmpty() || !it.model().equals(model))
                .map(it -> " of " + it.model() + (asked.isEmpty() ? " " + it.version() : "")).orElse("");
        return " " + left.region() + " leaves the rollout" + which
                + (asked.isEmpty() || asked.contains(left.region()) ? "." : " too.");
    }

    private String goingOn(Rollout rollout) {
        String open = after.state().all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                .filter(RegionRollout::open).map(part -> part.region().value()).collect(Collectors.joining(", "));
        if (open.isEmpty()) {
            return "";
        }
        return " The rollout of " + rollout.model() + " " + rollout.version() + " goes on in " + open
                + ", and does not wait for a region that has left. " + prevention(rollout.id());
    }

    private String prevention(RolloutId id) {
        Optional<Long> revision = before.state().get(Table.ROLLOUTS, id.value()).map(Rollout::revision);
        return before.outcome(new Command.PauseRollout(id, "a preview"), revision) instanceof Outcome.Accepted
                ? "To hold it, pause it first."
                : "An operator of all its regions can pause it.";
    }
}
