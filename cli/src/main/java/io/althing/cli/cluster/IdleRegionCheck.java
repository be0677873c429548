package io.althing.cli.cluster;

import io.althing.answer.AgentPage;
import io.althing.answer.RegionStatus;
import io.althing.answer.TargetStatus;
import io.althing.cli.view.Members;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Tells from agents' reports whether a region's users have left. One report does not: an agent that has just started has counted nobody. */
final class IdleRegionCheck {
    private static final Duration ENOUGH = Duration.ofSeconds(30);

    private final double atMost;
    /** Each agent's first report of this lull, by the clock of its node. */
    private final Map<String, Instant> since = new HashMap<>();
    private boolean lasts;

    /** @param atMost requests a second that may be left */
    IdleRegionCheck(double atMost) {
        this.atMost = atMost;
    }

    /** Takes the newest reports; gives what completes "waiting for", or nothing if they show a lull. */
    Optional<String> look(RegionStatus region, List<AgentPage> agents) {
        Optional<String> open = open(region, agents);
        if (open.isPresent()) {
            since.clear();
        }
        lasts = open.isEmpty() && agents.stream().filter(this::isQuietForLong).toList().equals(agents);
        return open;
    }

    /** Whether all agents of the last look have reported the lull for long enough. */
    boolean lasts() {
        return lasts;
    }

    private boolean isQuietForLong(AgentPage agent) {
        return !since.computeIfAbsent(agent.name().orElse(""), _ -> agent.at()).plus(ENOUGH).isAfter(agent.at());
    }

    private Optional<String> open(RegionStatus region, List<AgentPage> agents) {
        Region name = region.region();
        if (agents.isEmpty()) {
            return Optional.of("an agent of " + name
                    + " to report its traffic. If its machines are gone, it needs no draining: althing region "
                    + (region.absent() ? "remove " : "absent ") + name + " --reason TEXT");
        }
        double rate = Members.requestsPerSecond(agents);
        if (rate > atMost) {
            return Optional.of(String.format(Locale.ROOT,
                    "you to send the users of %s elsewhere; it had %.2f requests/s in the last minute", name, rate));
        }
        return uncounted(region, agents).map(model -> "an agent of " + name + " to load " + model
                + " and count its users. If it has none: althing model stop " + model + " --regions " + name
                + " --reason TEXT");
    }

    /** A model that the region has served, and that no agent has loaded since its start. */
    private static Optional<ModelName> uncounted(RegionStatus region, List<AgentPage> agents) {
        List<ModelName> loaded = agents.stream().flatMap(agent -> agent.serving().stream())
                .filter(served -> served.stable().isPresent()).map(AgentPage.Serving::model).toList();
        return region.serving().stream()
                .filter(target -> target.stable().isPresent() && target.reportedStable().isPresent()
                        && target.target().fault().isEmpty())
                .map(TargetStatus::model).filter(model -> !loaded.contains(model)).findFirst();
    }
}
