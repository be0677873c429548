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

/**
 * An agent's meters, read from its status whenever they are scraped: {@code althing_log_wealth} (nats; the evidence of harm
 * of the running analysis that has come the largest part of the way to its bound) and {@code althing_log_wealth_bound} beside it, {@code althing_link_up} (1 or 0),
 * {@code althing_counted_users} and {@code althing_counted_labels} (the least share of a canary's users, and of those whose labels are joined,
 * that an analysis counts; 1 is all), {@code althing_link_silent_seconds}, {@code althing_journal_waiting}, {@code althing_journal_age_seconds},
 * {@code althing_journal_unwritten} and {@code althing_agent_troubles}.
 */
public final class AgentMeters {
    private static final double MILLIS = 1_000;

    private AgentMeters() {}

    /** Registers the meters; before the agent's first pass they are 0. */
    public static void register(MeterRegistry meters, Supplier<Optional<AgentStatus>> status) {
        gauge(meters, status, "althing.log.wealth", "evidence of harm, in nats",
                s -> last(s, AgentStatus.Point::logRollback));
        gauge(meters, status, "althing.log.wealth.bound", "evidence at which a canary is rolled back, in nats",
                s -> last(s, AgentStatus.Point::bound));
        gauge(meters, status, "althing.counted.users", "share of users that the analyses count",
                s -> least(s, Telemetry.Shares::users));
        gauge(meters, status, "althing.counted.labels", "share of users whose labels the analyses count",
                s -> least(s, Telemetry.Shares::labels));
        gauge(meters, status, "althing.link.up", "whether the registry answers with a quorum",
                s -> s.link().up() ? 1 : 0);
        gauge(meters, status, "althing.link.silent.seconds", "since the registry was last heard with a quorum",
                s -> s.link().silentMillis() / MILLIS);
        gauge(meters, status, "althing.journal.waiting", "own acts the registry has not taken in",
                s -> s.journal().waiting());
        gauge(meters, status, "althing.journal.age.seconds", "age of the oldest act that waits",
                s -> s.journal().oldestWaitingMillis() / MILLIS);
        gauge(meters, status, "althing.journal.unwritten", "journal entries that are not on disk",
                s -> s.journal().unwritten());
        gauge(meters, status, "althing.agent.troubles", "things that fail now, as the agent's status lists them",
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
