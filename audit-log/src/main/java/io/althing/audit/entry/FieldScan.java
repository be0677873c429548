package io.althing.audit.entry;

import static io.althing.audit.entry.EntryField.ACTION;
import static io.althing.audit.entry.EntryField.ACTOR;
import static io.althing.audit.entry.EntryField.EVENT;
import static io.althing.audit.entry.EntryField.MODEL;
import static io.althing.audit.entry.EntryField.REGION;
import static io.althing.audit.entry.EntryField.REQUEST_ID;
import static io.althing.audit.entry.EntryField.ROLLOUT;
import static io.althing.audit.entry.EntryField.VERSION;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.audit.json.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One pass over an entry's canonical JSON that finds the values of its {@link EntryField}s. Every node does this for every entry, so it builds no
 * tree and decodes only the texts that it finds. It ends early on bytes that are no such JSON.
 */
final class FieldScan {
    /** Objects whose keys people choose, perhaps "model" or "canary": names of parameters, metrics and regions. */
    private static final Set<String> CHOSEN_KEYS = Set.of("parameters", "metrics", "files", "regionKeys");
    /** What the new name is in an event of this type. */
    private static final Map<String, EntryField> RENAMES = Map.of("model-renamed", MODEL, "version-renamed", VERSION);
    private static final int END = -1;

    private final byte[] json;
    private final RolloutSubjects subjects;
    private final BiConsumer<EntryField, String> each;
    private int at;
    private Optional<String> time = Optional.empty();
    /** In canonical order an event's {@code to} comes before its {@code type}. */
    private Optional<String> newName = Optional.empty();

    /** What kind of object is being read. */
    private enum Scope {
        ENTRY, CALLER, HAPPENING, CHOSEN, OTHER
    }

    FieldScan(byte[] json, RolloutSubjects subjects, BiConsumer<EntryField, String> each) {
        this.json = json;
        this.subjects = subjects;
        this.each = each;
    }

    /** @return the text of the entry's {@code time} */
    Optional<String> run() {
        if (peek() == '{') {
            value(null, Scope.ENTRY, 0);
        }
        return time;
    }

    private static @Nullable EntryField field(Scope scope, String name) {
        return scope == Scope.CHOSEN ? null : switch (name) {
            case "model" -> MODEL;
            case "version", "stable", "canary", "promoted" -> VERSION;
            case "region", "regions", "opener", "scope", "voters", "changed", "kept", "conflicts", "promotedIn" ->
                REGION;
            case "rollout" -> ROLLOUT;
            case "caller" -> ACTOR;
            case "id", "onBehalfOf" -> scope == Scope.CALLER ? ACTOR : null;
            case "action" -> scope == Scope.ENTRY ? ACTION : null;
            case "requestId" -> scope == Scope.ENTRY ? REQUEST_ID : null;
            case "type" -> scope == Scope.HAPPENING ? EVENT : null;
            default -> null;
        };
    }

    /** The scope of the object that begins here, or of those in the array that does. */
    private Scope inner(Scope scope, String name) {
        if (scope == Scope.CHOSEN || (peek() == '{' && CHOSEN_KEYS.contains(name))) {
            return Scope.CHOSEN;
        }
        if (scope == Scope.ENTRY && name.equals("actor")) {
            return Scope.CALLER;
        }
        return scope == Scope.ENTRY && name.equals("events") ? Scope.HAPPENING : Scope.OTHER;
    }

    /** @param field of the text that begins here, or of the texts in the array that does */
    private void value(@Nullable EntryField field, Scope scope, int depth) {
        int first = peek();
        if (first == '"' && field != null) {
            found(field, text());
        } else if (first == '"') {
            skipText();
        } else if (first != '{' && first != '[') {
            skipScalar();
        } else if (depth == CanonicalJson.MAX_DEPTH) {
            at = json.length;
        } else {
            items(first == '{', field, scope, depth + 1);
        }
    }

    private void items(boolean named, @Nullable EntryField field, Scope scope, int depth) {
        do {
            at++;
            if (!named) {
                value(peek() == '"' ? field : null, scope, depth);
            } else if (peek() == '"') {
                member(scope, depth);
            }
        } while (peek() == ',');
        at++;
        if (scope == Scope.HAPPENING) {
            newName = Optional.empty();
        }
    }

    private void member(Scope scope, int depth) {
        String name = text();
        at++;
        boolean text = peek() == '"' && scope != Scope.CHOSEN;
        if (text && scope == Scope.ENTRY && name.equals("time")) {
            time = Optional.of(text());
        } else if (text && scope == Scope.HAPPENING && name.equals("to")) {
            newName = Optional.of(text());
        } else if (text && name.equals("rollbackVote")) {
            subjects.rolloutOf(text()).ifPresent(rollout -> found(ROLLOUT, rollout));
        } else {
            value(field(scope, name), inner(scope, name), depth);
        }
    }

    private void found(EntryField field, String value) {
        each.accept(field, value);
        if (field == EVENT && newName.isPresent() && RENAMES.containsKey(value)) {
            each.accept(RENAMES.get(value), newName.get());
        } else if (field == ROLLOUT) {
            subjects.of(value).ifPresent(subject -> {
                each.accept(MODEL, subject.model());
                each.accept(VERSION, subject.version());
            });
        }
    }

    private String text() {
        int from = at;
        if (skipText()) {
            return new String(json, from + 1, at - from - 2, StandardCharsets.UTF_8);
        }
        try {
            return ((Json.JString) CanonicalJson.parse(Arrays.copyOfRange(json, from, at))).value();
        } catch (MalformedException _) {
            at = json.length;
            return "";
        }
    }

    /** @return whether it ends, and has no escape */
    private boolean skipText() {
        boolean plain = true;
        for (int i = at + 1; i < json.length; i++) {
            if (json[i] == '"') {
                at = i + 1;
                return plain;
            }
            if (json[i] == '\\') {
                plain = false;
                i++;
            }
        }
        at = json.length;
        return false;
    }

    private void skipScalar() {
        for (int next = peek(); next != END && next != ',' && next != '}' && next != ']'; next = peek()) {
            at++;
        }
    }

    private int peek() {
        return at < json.length ? json[at] & 0xff : END;
    }
}
