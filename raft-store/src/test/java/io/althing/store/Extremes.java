package io.althing.store;

import io.althing.registry.values.Blob;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A record with, each time, one value somewhere in it replaced by an extreme one. What the types themselves refuse is left out. */
final class Extremes {
    private static final List<String> TEXTS = List.of("", " ", "x".repeat(100_000), "\0\n\u001b[31m", "\ud800",
            "a/b%2F",
            "€".repeat(4096), "\"".repeat(4096), "-1", "9".repeat(30));
    private static final List<Long> NUMBERS = List.of(Long.MIN_VALUE, -(1L << 53), -1L, 0L, (1L << 53) - 1, 1L << 53,
            Long.MAX_VALUE);
    private static final List<BigDecimal> DECIMALS = List.of(new BigDecimal("9223372036854.775808"), BigDecimal.ZERO,
            BigDecimal.ONE.negate(), new BigDecimal("1e90"), new BigDecimal("1e-90"), new BigDecimal("1e-999999999"));
    private static final List<Instant> TIMES = List.of(Instant.MIN, Instant.EPOCH.minusMillis(1),
            Instant.parse("9999-12-31T23:59:59.999Z"), Instant.ofEpochMilli(Long.MAX_VALUE), Instant.MAX);
    private static final int MANY = 5_000;

    private Extremes() {}

    /**
     * A changed record.
     *
     * @param where path of the value that was replaced
     */
    record Changed<T>(String where, T whole) {}

    static <T extends Record> List<Changed<T>> of(T whole) {
        var changed = new ArrayList<Changed<T>>();
        RecordComponent[] components = whole.getClass().getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            for (Changed<Object> other : values(components[i].getGenericType(), get(components[i], whole))) {
                Object[] parts = Arrays.stream(components).map(c -> get(c, whole)).toArray();
                parts[i] = other.whole();
                String where = components[i].getName() + other.where();
                make(whole, components, parts).ifPresent(made -> changed.add(new Changed<>(where, made)));
            }
        }
        return changed;
    }

    private static Object get(RecordComponent component, Object whole) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(whole);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <T> Optional<T> make(T like, RecordComponent[] components, Object[] parts) {
        try {
            Constructor<?> constructor = like.getClass()
                    .getDeclaredConstructor(
                            Arrays.stream(components).map(RecordComponent::getType).toArray(Class[]::new));
            constructor.setAccessible(true);
            return Optional.of((T) constructor.newInstance(parts));
        } catch (InvocationTargetException refused) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static List<Changed<Object>> values(Type type, Object value) {
        return switch (value) {
            case String text -> plain(TEXTS);
            case Long number -> plain(NUMBERS);
            case Integer number -> plain(List.of(Integer.MIN_VALUE, -1, 0, 1_000_000, Integer.MAX_VALUE));
            case BigDecimal number -> plain(DECIMALS);
            case Instant time -> plain(TIMES);
            case Boolean truth -> plain(List.of(!truth));
            case Enum<?> constant -> plain(List.of(constant.getDeclaringClass().getEnumConstants()));
            case Blob blob -> plain(List.of(Blob.of(new byte[0]), Blob.of(new byte[3 << 20])));
            case Optional<?> maybe -> optional(type, maybe);
            case List<?> items -> list(type, items);
            case SortedMap<?, ?> entries -> map(entries);
            case Record whole -> of(whole).stream().map(c -> new Changed<Object>("." + c.where(), c.whole())).toList();
            default -> throw new AssertionError("no extremes for " + value.getClass());
        };
    }

    private static List<Changed<Object>> plain(List<?> values) {
        return values.stream().map(v -> new Changed<Object>("=" + brief(v), v)).toList();
    }

    private static String brief(Object value) {
        String text = value instanceof BigDecimal number
                ? number.unscaledValue() + "e" + -(long) number.scale()
                : value.toString();
        return text.length() > 30 ? text.substring(0, 10) + "… " + text.length() : text;
    }

    private static List<Changed<Object>> optional(Type type, Optional<?> maybe) {
        Type inner = ((ParameterizedType) type).getActualTypeArguments()[0];
        List<Changed<Object>> present = maybe.isPresent()
                ? values(inner, maybe.get())
                : inner == String.class ? plain(TEXTS) : inner == Long.class ? plain(NUMBERS) : List.of();
        return Stream.concat(Stream.of(new Changed<Object>("=none", Optional.empty())),
                present.stream().map(c -> new Changed<Object>(c.where(), Optional.of(c.whole())))).toList();
    }

    @SuppressWarnings("DistinctVarargsChecker")
    private static List<Changed<Object>> list(Type type, List<?> items) {
        Type inner = ((ParameterizedType) type).getActualTypeArguments()[0];
        var changed = new ArrayList<Changed<Object>>();
        changed.add(new Changed<>("=[]", List.of()));
        if (items.isEmpty()) {
            if (inner == Long.class) {
                changed.add(new Changed<>("=[0…]", Collections.nCopies(MANY, 0L)));
            }
            return changed;
        }
        changed.add(new Changed<>("=twice", Stream.concat(items.stream(), items.stream()).toList()));
        changed.add(new Changed<>("=" + MANY, Collections.nCopies(MANY, items.getFirst())));
        for (Changed<Object> first : values(inner, items.getFirst())) {
            changed.add(new Changed<>("[0]" + first.where(),
                    Stream.concat(Stream.of(first.whole()), items.stream().skip(1)).toList()));
        }
        return changed;
    }

    private static List<Changed<Object>> map(SortedMap<?, ?> entries) {
        var changed = new ArrayList<Changed<Object>>();
        changed.add(new Changed<>("={}", new TreeMap<>()));
        for (Object key : entries.keySet()) {
            for (Changed<Object> other : values(Object.class, entries.get(key))) {
                var copy = new TreeMap<Object, Object>(entries);
                copy.put(key, other.whole());
                changed.add(new Changed<>("[" + key + "]" + other.where(), copy));
            }
        }
        return changed;
    }
}
