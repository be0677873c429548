package io.althing.telemetry;

import io.althing.registry.ModelName;
import io.althing.registry.RolloutId;
import io.althing.telemetry.PrometheusClient.Question;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final String TEXT = "\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|`[^`]*+`";
    private static final String LABELS = "\\{(?:" + TEXT + "|[^}])*+}";
    /** A comment, a text, or a name or labels or both. */
    private static final Pattern TOKEN = Pattern
            .compile("#.*|" + TEXT + "|[\\w:$]++(?:\\s*+" + LABELS + ")?|" + LABELS);

    private final PrometheusClient client;
    private final Optional<String> selector;
    private final long longest;
    private final Map<RolloutId, State> states = new ConcurrentHashMap<>();

    private record State(long since, boolean stalled) {}

    /**
     * @param requests the expression of an arm's requests
     * @param longest how old the newest sample may be
     */
    Standstill(PrometheusClient client, String requests, Duration longest) {
        this.client = client;
        this.selector = selector(requests);
        this.longest = longest.toMillis();
    }

    /** The first selector of an arm's series. The time of anything computed from it, such as a sum, is that of the query. */
    static Optional<String> selector(String expression) {
        return TOKEN.matcher(expression).results().map(MatchResult::group)
                .filter(token -> token.contains("$arm") && "#\"'`".indexOf(token.charAt(0)) < 0).findFirst();
    }

    /** Takes in a reading, and asks for the newest sample's time if the canary's counters have stood still for long. */
    void read(ModelName model, RolloutId rollout, boolean grew, long time) {
        long since = grew ? time : Optional.ofNullable(states.get(rollout)).map(State::since).orElse(time);
        states.put(rollout, new State(since, time - since >= longest && old(model, rollout, time)));
    }

    private boolean old(ModelName model, RolloutId rollout, long time) {
        try {
            return selector.stream()
                    .map(series -> Question.of("max(timestamp(" + series + "))", model, "canary",
                            PrometheusAnswer::counters))
                    .flatMap(question -> client.ask(question, time).values().stream())
                    .anyMatch(seconds -> time - seconds * 1_000 >= longest);
        } catch (UncheckedIOException e) {
            LOG.debug("the time of the newest sample of model {} is not known", model, e);
            return stalled(rollout);
        }
    }

    /** Whether the server had no new sample of the canary at the latest reading. */
    boolean stalled(RolloutId rollout) {
        return Optional.ofNullable(states.get(rollout)).filter(State::stalled).isPresent();
    }

    void forget(RolloutId rollout) {
        states.remove(rollout);
    }
}
