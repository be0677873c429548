package io.althing.chaos.promise;

import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** In a closed window a region moves no users, unless a person said so since the window closed. */
final class WindowsCloseAgain implements Promise {
    private static final Duration LONGEST = Duration.ofDays(8);

    private final Map<String, Instant> let = new HashMap<>();

    @Override
    public String name() {
        return "a-window-closes-again";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.WindowPassed.class, e -> let.put(Table.key(e.rollout(), e.region()), moment.at()));
        moment.eachStep(e -> {
            String key = Table.key(e.rollout(), e.region());
            List<Window> windows = moment.state().get(Table.ROLLOUTS, e.rollout().value())
                    .flatMap(rollout -> moment.state().get(Table.REGION_ROLLOUTS, key)
                            .map(part -> RolloutPolicies.of(moment.state(), rollout, part)))
                    .map(RegionPolicy::gates).map(RegionPolicy.Gates::windows).orElseGet(List::of);
            Optional<Instant> said = Optional.ofNullable(let.remove(key));
            if (!windows.isEmpty() && !moment.urgent(e.rollout()) && moment.movesUsers(e)
                    && closed(windows, moment.at())
                    && said.filter(at -> closedSince(windows, at, moment.at())).isEmpty()) {
                wrong.accept(e.region() + " took a step in a closed window" + (said.isPresent()
                        ? "; a person had said so of an earlier one"
                        : ""));
            }
        });
    }

    private static boolean closed(List<Window> windows, Instant at) {
        List<Window> allowing = windows.stream().filter(w -> w.kind() == Window.Kind.ALLOW).toList();
        boolean allowed = allowing.isEmpty() || allowing.stream().anyMatch(w -> WallClock.open(w, at));
        return !allowed || windows.stream().anyMatch(w -> w.kind() == Window.Kind.DENY && WallClock.open(w, at));
    }

    private static boolean closedSince(List<Window> windows, Instant from, Instant to) {
        if (Duration.between(from, to).compareTo(LONGEST) > 0) {
            return false;
        }
        for (Instant at = from; at.isBefore(to); at = at.plusSeconds(60)) {
            if (!closed(windows, at)) {
                return false;
            }
        }
        return true;
    }
}
