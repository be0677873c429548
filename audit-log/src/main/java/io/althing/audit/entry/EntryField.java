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
    static Map<EntryField, Set<String>> valuesIn(byte[] entry, RolloutSubjects subjects) {
        var found = new EnumMap<EntryField, Set<String>>(EntryField.class);
        var _ = forEach(entry, subjects,
                (field, value) -> found.computeIfAbsent(field, _ -> new TreeSet<>()).add(value));
        return found;
    }

    /**
     * Tells the values of an entry's fields, some of them repeatedly, with the rollouts that its rollback votes are about, and the models and
     * versions that its rollouts are about.
     *
     * @param entry canonical JSON; of other bytes any values may be told
     * @return its time, as {@link #timeIn}
     */
    public static Optional<Instant> forEach(byte[] entry, RolloutSubjects subjects,
            BiConsumer<EntryField, String> each) {
        return new FieldScan(entry, subjects, each).run().flatMap(EntryField::instant);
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

}
