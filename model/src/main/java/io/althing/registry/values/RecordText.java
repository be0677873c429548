package io.althing.registry.values;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a record as text, every component in order, so that two records have the same text only if they are equal. Texts are preceded by
 * their length, lists by their size, and no character can be taken for another part. Signatures and digests are made over it.
 *
 * <p>Two things are written by their meaning: a number without trailing zeros, bytes by their digest. Signatures are left out, since they are
 * made over the rest.
 */
public final class RecordText {
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private final StringBuilder text = new StringBuilder();

    private RecordText() {}

    public static String of(Record value) {
        var walk = new RecordText();
        walk.write(value);
        return walk.text.toString();
    }

    /** The digest of the record's text as UTF-8. */
    public static Sha256 digest(Record value) {
        return Blob.of(of(value).getBytes(StandardCharsets.UTF_8)).digest();
    }

    private void write(Object value) {
        switch (value) {
            case String s -> string(s);
            case Integer n -> text.append(n).append(';');
            case Long n -> text.append(n).append(';');
            case Boolean b -> text.append(b).append(';');
            case Enum<?> e -> text.append(e.name()).append(';');
            case BigDecimal d -> number(d.stripTrailingZeros());
            case Instant at -> text.append(at).append(';');
            case Blob blob -> write(blob.digest());
            case Optional<?> optional -> list(optional.stream().toList());
            case List<?> list -> list(list);
            case Map<?, ?> map -> list(map.entrySet().stream().flatMap(e -> List.of(e.getKey(), e.getValue()).stream())
                    .toList());
            case Record record -> record(record);
            default -> throw new IllegalArgumentException("a record with a " + value.getClass().getName()
                    + " has no text");
        }
    }

    private void record(Record record) {
        text.append(record.getClass().getSimpleName()).append('(');
        for (RecordComponent component : COMPONENTS.get(record.getClass())) {
            Object value = Records.value(record, component);
            if (component.getType() != Signature.class
                    && !(value.equals(Optional.empty()) && component.isAnnotationPresent(AddedLater.class))) {
                text.append(component.getName()).append('=');
                write(value);
            }
        }
        text.append(')');
    }

    private void list(List<?> items) {
        text.append(items.size()).append('[');
        items.forEach(this::write);
        text.append(']');
    }

    /** Half a surrogate pair has no UTF-8 of its own, so a text with one is written by its code units. */
    private void string(String value) {
        boolean whole = StandardCharsets.UTF_8.newEncoder().canEncode(value);
        text.append(value.length()).append(whole ? ':' : '!');
        if (whole) {
            text.append(value);
        } else {
            value.chars().forEach(unit -> text.append(unit).append(','));
        }
    }

    private void number(BigDecimal value) {
        text.append(value.unscaledValue()).append('e').append(-(long) value.scale()).append(';');
    }
}
