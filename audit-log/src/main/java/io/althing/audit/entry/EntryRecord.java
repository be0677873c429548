package io.althing.audit.entry;

import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.audit.json.MalformedException;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** An entry of a log with its place and, if it is canonical JSON, its value. Immutable. */
public final class EntryRecord {
    private final long index;
    private final byte[] bytes;
    private final Optional<Json> value;
    private final Optional<Memory> memory;

    /** What a {@link #kept} entry has in place of its value, which takes far more room. */
    private record Memory(Optional<Instant> time, RolloutSubjects subjects, Map<EntryField, Set<String>> fields,
            Map<Object, Object> derived) {}

    private EntryRecord(long index, byte[] bytes, Optional<Json> value, Optional<Memory> memory) {
        this.memory = memory;
        this.index = index;
        this.bytes = bytes;
        this.value = value;
    }

    /** The entry of these bytes. */
    public static EntryRecord of(long index, byte[] bytes) {
        Optional<Json> value;
        try {
            value = Optional.of(CanonicalJson.parseCanonical(bytes));
        } catch (MalformedException e) {
            value = Optional.empty();
        }
        return new EntryRecord(index, bytes.clone(), value, Optional.empty());
    }

    /** A copy for a cache: it knows its time and fields, and remembers what is {@link #derived}. */
    public EntryRecord kept(RolloutSubjects subjects) {
        Map<EntryField, Set<String>> fields = new EnumMap<>(EntryField.class);
        fields(subjects).forEach((field, values) -> fields.put(field, Set.copyOf(values)));
        return new EntryRecord(index, bytes, Optional.empty(),
                Optional.of(new Memory(time(), subjects, fields, new ConcurrentHashMap<>(2))));
    }

    /** @param how a constant, with an immutable result */
    @SuppressWarnings("unchecked") // each result lies under the function that made it
    public <T> T derived(Function<EntryRecord, T> how) {
        return memory.isEmpty()
                ? how.apply(this)
                : (T) memory.get().derived().computeIfAbsent(how, first -> how.apply(this));
    }

    /** Whether its {@link #fields} have all these values. */
    public boolean has(Map<EntryField, String> wanted, RolloutSubjects subjects) {
        Map<EntryField, Set<String>> fields = memory.filter(known -> known.subjects().equals(subjects))
                .map(Memory::fields).orElseGet(() -> fields(subjects));
        return wanted.entrySet().stream()
                .allMatch(field -> fields.getOrDefault(field.getKey(), Set.of()).contains(field.getValue()));
    }

    /** Its place in the log. */
    public long index() {
        return index;
    }

    /** A copy of the exact bytes. */
    public byte[] bytes() {
        return bytes.clone();
    }

    /** How many bytes it has. */
    public int length() {
        return bytes.length;
    }

    /** The value; empty if the bytes are not canonical JSON. */
    public Optional<Json> value() {
        return memory.isEmpty() ? value : of(index, bytes).value;
    }

    /** What its leaf in the tree is. */
    public Hash leafHash() {
        return MerkleTree.leafHash(bytes);
    }

    /**
     * A field as text: strings as they are, all else as JSON.
     *
     * @param path
     *            names joined by dots, like {@code actor.id}
     */
    public Optional<String> text(String path) {
        Optional<Json> at = value();
        for (String name : path.split("\\.", -1)) {
            at = at.flatMap(json -> json instanceof Json.JObject object
                    ? Optional.ofNullable(object.fields().get(name))
                    : Optional.empty());
        }
        return at.map(EntryRecord::text);
    }

    private static String text(Json json) {
        return json instanceof Json.JString string ? string.value() : CanonicalJson.writeString(json);
    }

    /** Its {@code time} field, if that is a time in UTC. */
    public Optional<Instant> time() {
        return memory.map(Memory::time).orElseGet(() -> value.flatMap(EntryField::timeIn));
    }

    /** What it can be looked up by if one knows what rollouts are about. */
    public Map<EntryField, Set<String>> fields(RolloutSubjects subjects) {
        return value().map(_ -> EntryField.valuesIn(bytes, subjects)).orElse(Map.of());
    }

    /** The digests of the bulky parts it names in its field {@code blobs}, in hexadecimal. */
    public List<String> blobs() {
        return value().filter(Json.JObject.class::isInstance).map(json -> ((Json.JObject) json).fields().get("blobs"))
                .filter(Json.JArray.class::isInstance)
                .map(json -> ((Json.JArray) json).items().stream().filter(Json.JString.class::isInstance)
                        .map(item -> ((Json.JString) item).value()).filter(text -> text.matches("[0-9a-f]{64}"))
                        .toList())
                .orElse(List.of());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EntryRecord that && index == that.index && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(index);
    }

    @Override
    public String toString() {
        return "entry " + index;
    }
}
