package io.althing.agent;

import io.althing.agent.port.AgentStatus;
import io.althing.telemetry.Telemetry;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** An agent's meters, read from its status whenever they are scraped. */
public final class AgentMeters {
    private static final double MILLIS = 1_000;

    private AgentMeters() {}

    /** Registers the meters; before the agent's first pass they are 0. */
    public static void register(MeterRegistry meters, Supplier<Optional<AgentStatus>> status) {
        gauge(meters, status, "althing.log.wealth",
                "The evidence of harm, in nats, of the canary that is nearest to a rollback.",
                s -> last(s, AgentStatus.Point::logRollback));
        gauge(meters, status, "althing.log.wealth.bound",
                "The value of althing_log_wealth at which the canary is rolled back.",
                s -> last(s, AgentStatus.Point::bound));
        gauge(meters, status, "althing.counted.users",
                "The smallest share of users that a running analysis counts; 1 is all.",
                s -> least(s, Telemetry.Shares::users));
        gauge(meters, status, "althing.counted.labels",
                "The smallest share of users whose labels a running analysis counts.",
                s -> least(s, Telemetry.Shares::labels));
        gauge(meters, status, "althing.link.up", "1 while a node answers with a quorum.",
                s -> s.link().up() ? 1 : 0);
        gauge(meters, status, "althing.link.silent.seconds", "The time since a node answered with a quorum.",
                s -> s.link().silentMillis() / MILLIS);
        gauge(meters, status, "althing.journal.waiting",
                "Journal entries, such as rollbacks, that the registry has not accepted yet.",
                s -> s.journal().waiting());
        gauge(meters, status, "althing.journal.age.seconds",
                "The age of the oldest journal entry that the registry has not accepted.",
                s -> s.journal().oldestWaitingMillis() / MILLIS);
        gauge(meters, status, "althing.journal.unwritten", "Journal entries that are not on disk.",
                s -> s.journal().unwritten());
        gauge(meters, status, "althing.agent.troubles",
                "Current failures, as troubles in the agent's /status lists them.",
                s -> s.troubles().size());
    }

    private static double last(AgentStatus status, ToDoubleFunction<AgentStatus.Point> of) {
        return nearestToBound(running(status).map(AgentStatus.Analysis::path).toList())
                .map(of::applyAsDouble).orElse(0.0);
    }

    /** An agent keeps an analysis until its rollout has ended everywhere, which may be days after its canary has gone. */
    private static Stream<AgentStatus.Analysis> running(AgentStatus status) {
        return status.analyses().stream()
                .filter(analysis -> status.serving().stream().flatMap(served -> served.canary().stream())
                        .anyMatch(canary -> canary.rollout().equals(analysis.state().rollout())));
    }

    static Optional<AgentStatus.Point> nearestToBound(List<List<AgentStatus.Point>> paths) {
        return paths.stream().filter(path -> !path.isEmpty()).map(List::getLast)
                .max(Comparator.comparingDouble(point -> point.logRollback() / point.bound()));
    }

    private static double least(AgentStatus status, ToDoubleFunction<Telemetry.Shares> of) {
        return running(status).map(AgentStatus.Analysis::counted).mapToDouble(of).min().orElse(1);
    }

    private static void gauge(MeterRegistry meters, Supplier<Optional<AgentStatus>> status, String name,
            String description, ToDoubleFunction<AgentStatus> value) {
        Gauge.builder(name, status, s -> s.get().map(value::applyAsDouble).orElse(0.0)).description(description)
                .strongReference(true).register(meters);
    }
}
