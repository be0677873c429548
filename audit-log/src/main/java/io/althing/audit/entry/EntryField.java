package io.althing.audit.entry;

import io.althing.audit.json.Json;
import io.althing.audit.json.UtcTimes;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What entries are looked up by. A field may have several values in one entry: a rollback in three regions is found under each of them.
 * Values are compared exactly.
 */
public enum EntryField {
    /** A model the entry speaks of, wherever it stands, also by its rollout. */
    MODEL("model"),
    /** A version of a model, also one a region serves or returns to, or a rollout brings. */
    VERSION("version"),
    /** A region the entry speaks of, alone or in a list, the actor's own included. */
    REGION("region"),
    /** Who asked, or for whom. */
    ACTOR("actor"),
    /** What was asked for. */
    ACTION("action"),
    /** The type of an event in the entry, such as {@code target-changed}. */
    EVENT("event"),
    /** A rollout the entry speaks of, also by its rollback vote. */
    ROLLOUT("rollout"),
    /** The request's id. */
    REQUEST_ID("requestId");

    private static final Map<String, EntryField> ANYWHERE = Map.ofEntries(Map.entry("model", MODEL),
            Map.entry("version", VERSION), Map.entry("stable", VERSION), Map.entry("canary", VERSION),
            Map.entry("region", REGION), Map.entry("regions", REGION), Map.entry("opener", REGION),
            Map.entry("scope", REGION), Map.entry("voters", REGION), Map.entry("changed", REGION),
            Map.entry("kept", REGION), Map.entry("conflicts", REGION), Map.entry("promotedIn", REGION),
            Map.entry("promoted", VERSION), Map.entry("rollout", ROLLOUT), Map.entry("caller", ACTOR));
    /** Objects whose keys people choose, perhaps "model" or "canary": names of parameters, metrics and regions. */
    private static final Set<String> CHOSEN_KEYS = Set.of("parameters", "metrics", "files", "regionKeys");
    private static final Map<String, EntryField> ON_TOP = Map.of("action", ACTION, "requestId", REQUEST_ID);
    private static final Map<String, EntryField> OF_EVENT = Map.of("type", EVENT);
    private static final Map<Json, Map<String, EntryField>> RENAMES = Map.of(Json.string("model-renamed"),
            Map.of("type", EVENT, "to", MODEL), Json.string("version-renamed"), Map.of("type", EVENT, "to", VERSION));
    private static final Map<String, EntryField> OF_ACTOR = Map.of("id", ACTOR, "onBehalfOf", ACTOR);

    private final String label;

    EntryField(String label) {
        this.label = label;
    }

    /** Its name in queries and on command lines. */
    public String label() {
        return label;
    }

    public static Optional<EntryField> ofLabel(String label) {
        for (EntryField field : values()) {
            if (field.label.equals(label)) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    /** The values that {@link #forEach} finds; fields without a value are left out. */
    public static Map<EntryField, Set<String>> valuesIn(Json entry, RolloutSubjects subjects) {
        var found = new EnumMap<EntryField, Set<String>>(EntryField.class);
        forEach(entry, subjects, (field, value) -> found.computeIfAbsent(field, _ -> new TreeSet<>()).add(value));
        return found;
    }

    /**
     * Tells the values of an entry's fields, some of them repeatedly, with the rollouts that its rollback votes are about, and the models and
     * versions that its rollouts are about.
     */
    public static void forEach(Json entry, RolloutSubjects subjects, BiConsumer<EntryField, String> each) {
        if (entry instanceof Json.JObject object) {
            new Finder(subjects, each).entry(object);
        }
    }

    /** The {@code time} of an entry, if it has one that is a time in UTC. */
    public static Optional<Instant> timeIn(Json entry) {
        return entry instanceof Json.JObject object && object.fields().get("time") instanceof Json.JString text
                ? instant(text.value())
                : Optional.empty();
    }

    private static Optional<Instant> instant(String text) {
        try {
            return Optional.of(UtcTimes.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private record Finder(RolloutSubjects subjects, BiConsumer<EntryField, String> each) {
        void entry(Json.JObject entry) {
            named(entry, ON_TOP);
            if (entry.fields().get("actor") instanceof Json.JObject actor) {
                named(actor, OF_ACTOR);
            }
            if (entry.fields().get("events") instanceof Json.JArray events) {
                for (Json item : events.items()) {
                    if (item instanceof Json.JObject event) {
                        named(event,
                                RENAMES.getOrDefault(event.fields().getOrDefault("type", Json.string("")), OF_EVENT));
                    }
                }
            }
            walk(entry);
        }

        private void named(Json.JObject object, Map<String, EntryField> names) {
            names.forEach((name, field) -> take(field, object.fields().get(name)));
        }

        private void walk(Json json) {
            if (json instanceof Json.JObject object) {
                object.fields().forEach(this::member);
            } else if (json instanceof Json.JArray array) {
                array.items().forEach(this::walk);
            }
        }

        private void member(String name, Json value) {
            EntryField field = ANYWHERE.get(name);
            if (field != null) {
                take(field, value);
            } else if (name.equals("rollbackVote") && value instanceof Json.JString vote) {
                subjects.rolloutOf(vote.value()).ifPresent(rollout -> found(ROLLOUT, rollout));
            }
            if (!(value instanceof Json.JObject && CHOSEN_KEYS.contains(name))) {
                walk(value);
            }
        }

        private void take(EntryField field, @Nullable Json value) {
            if (value instanceof Json.JString string) {
                found(field, string.value());
            } else if (value instanceof Json.JArray array) {
                array.items().stream().filter(Json.JString.class::isInstance).forEach(item -> take(field, item));
            }
        }

        private void found(EntryField field, String value) {
            each.accept(field, value);
            if (field == ROLLOUT) {
                subjects.of(value).ifPresent(subject -> {
                    each.accept(MODEL, subject.model());
                    each.accept(VERSION, subject.version());
                });
            }
        }
    }
}
