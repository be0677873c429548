package io.althing.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.command.Activity;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Texts;
import io.althing.store.ActivityLog;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Writes the repairs on an agent's page to the audit log. The page repeats them, so one that cannot be written now is tried with the next. Any thread. */
final class SplitRepairs {
    /** Older ones are taken as written. */
    private static final Duration NEWS = Duration.ofHours(1);
    private static final int MOST_WORDS = 300;
    private static final int MOST_KNOWN = 10_000;

    private final ActivityLog log;
    private final Map<String, Instant> known = new ConcurrentHashMap<>();

    SplitRepairs(ActivityLog log) {
        this.log = log;
    }

    /** @throws IllegalArgumentException if a repair has no valid model or time */
    void record(Region region, String agent, JsonNode page) {
        Instant now = Instant.now();
        known.values().removeIf(at -> !isNews(at, now));
        for (JsonNode split : page.path("splits")) {
            for (JsonNode repair : split.path("repairs")) {
                var model = new ModelName(split.path("model").asText());
                Instant at = time(repair);
                String id = "repair/" + Integer.toHexString((region + "/" + model).hashCode()) + "/"
                        + at.toEpochMilli();
                if (isNews(at, now) && known.size() < MOST_KNOWN && known.putIfAbsent(id, at) == null) {
                    String what = Texts.beginning("in " + region + ", " + repair.path("found").asText(), MOST_WORDS);
                    var _ = log.commit(id, new Activity(Activity.Kind.SPLIT_REPAIRED, Optional.of(agent),
                            Optional.of(model), what, 1, at, at)).thenAccept(taken -> {
                                if (!taken) {
                                    known.remove(id);
                                }
                            });
                }
            }
        }
    }

    private static boolean isNews(Instant at, Instant now) {
        return Duration.between(at, now).abs().compareTo(NEWS) < 0;
    }

    private static Instant time(JsonNode repair) {
        try {
            return Instant.parse(repair.path("at").asText()).truncatedTo(ChronoUnit.MILLIS);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("a repair has no valid time", e);
        }
    }
}
