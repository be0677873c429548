package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.prometheus.PrometheusClient.Question;
import io.althing.web.LogThrottle;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a lull from samples that have stopped. A server answers with a series' last sample for minutes, so a canary's counters stand still in
 * both cases; only the time of that sample differs. Times are milliseconds since the epoch. Any thread.
 */
final class Standstill {
    private static final Logger LOG = LoggerFactory.getLogger(Standstill.class);
    private static final String LABELS = "\\{(?:" + Subject.TEXT + "|[^}])*+}";
    /** VictoriaMetrics also allows dots, any letter, and any character after a backslash. */
    private static final String NAME = "(?:[\\w\\p{L}:$.]|\\\\.)++";
    /** A comment, a text, or a name or labels or both. */
    private static final Pattern TOKEN = Pattern
            .compile("#.*|" + Subject.TEXT + "|" + NAME + "(?:\\s*+" + LABELS + ")?|" + LABELS);
    /** After so many scrape intervals a sample is missing. */
    private static final double OVERDUE = 1.5;

    private final PrometheusClient client;
    private final Optional<String> times;
    private final UnaryOperator<String> own;
    private final long longest;
    private final LogThrottle rarely = new LogThrottle(System::nanoTime);
    private final Map<RolloutId, State> states = new ConcurrentHashMap<>();

    /** @param behind whether the last sample that was seen was old; it outlasts the time in which the server has dropped the series */
    private record State(long since, boolean stalled, boolean behind) {}

    /**
     * @param requests the expression of an arm's requests
     * @param own leaves other clusters out of an expression
     * @param longest how old the newest sample may be, unless scrapes are so far apart that the next is not overdue
     */
    Standstill(PrometheusClient client, String requests, UnaryOperator<String> own, Duration longest) {
        this.client = client;
        this.times = times(requests);
        this.own = own;
        this.longest = longest.toMillis();
    }

    /** The first selector of an arm's series. The time of anything computed from it, such as a sum, is that of the query. */
    static Optional<String> selector(String expression) {
        return TOKEN.matcher(expression).results().map(MatchResult::group)
                .filter(token -> Subject.variesIn(token) && "#\"'`".indexOf(token.charAt(0)) < 0).findFirst();
    }

    /** The expression for the time of the last sample of each series of that {@link #selector}. */
    static Optional<String> times(String expression) {
        return selector(expression).map(series -> "timestamp(" + series + ")");
    }

    /**
     * Takes in a reading, and asks for the newest sample's time if the canary's counters have stood still for long. Once that was old it asks at each
     * reading until it is not: a backlog arrives in the order of time, so the counters grow long before they have the latest requests.
     */
    void read(Subject canary, RolloutId rollout, boolean grew, long time) {
        State before = states.getOrDefault(rollout, new State(time, false, false));
        long since = grew ? time : before.since();
        try {
            Optional<Boolean> old = before.behind() || time - since >= longest ? old(canary, time) : Optional.empty();
            // an expression such as last_over_time repeats the counters after the server has ceased to tell their time
            states.put(rollout, new State(since, old.orElse(before.stalled() && !grew), old.orElse(before.behind())));
        } catch (UncheckedIOException e) {
            if (rarely.says(canary.model().value())) {
                LOG.warn("steps of model {} can pass on samples that have stopped, since their time is not known: {}",
                        canary.model(), e.getMessage());
            }
            states.put(rollout, new State(since, before.behind(), before.behind()));
        }
    }

    /** Whether the newest sample is too old; empty if the server has none. */
    private Optional<Boolean> old(Subject canary, long time) {
        return sampled(canary, time).entrySet().stream().max(Map.Entry.comparingByValue()).map(newest -> {
            long at = Math.round(newest.getValue() * 1_000);
            return time - at >= longest && time - at >= OVERDUE * scrapeInterval(canary, newest.getKey(), at);
        });
    }

    /** The shorter of the last two distances between a series' samples, since one may be an outage; 0 if there is no earlier sample. */
    private long scrapeInterval(Subject canary, JsonNode series, long at) {
        return earlier(canary, series, at).map(before -> Math.min(at - before,
                earlier(canary, series, before).map(first -> before - first).orElse(Long.MAX_VALUE))).orElse(0L);
    }

    private Optional<Long> earlier(Subject canary, JsonNode series, long than) {
        return Optional.ofNullable(sampled(canary, than - 1).get(series)).map(seconds -> Math.round(seconds * 1_000));
    }

    /** The time of the last sample of each of the canary's series, in seconds. */
    private Map<JsonNode, Double> sampled(Subject canary, long time) {
        return times.map(own)
                .map(expression -> Question.of(expression, canary, PrometheusAnswer::counters))
                .map(question -> client.ask(question, time)).orElse(Map.of());
    }

    /** Whether the server had only old samples of the canary at the latest reading. */
    boolean stalled(RolloutId rollout) {
        return Optional.ofNullable(states.get(rollout)).filter(State::stalled).isPresent();
    }

    void forget(RolloutId rollout) {
        states.remove(rollout);
    }
}
