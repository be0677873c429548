package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.values.Blob;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes one field of a record, anywhere within it: to an extreme, to a value of the same type that was seen elsewhere, or to
 * more of the same. What a record's own constructor refuses stays as it was. One thread.
 */
final class Tampering {
    private static final int MOST_SEEN = 40;
    private static final List<Long> NUMBERS = List.of(0L, 1L, -1L, 2L, 500L, 3_600_000L, -3_600_000L, 10_000L, 10_001L,
            (long) Integer.MAX_VALUE, (long) Integer.MIN_VALUE, (1L << 53) - 1, 1L << 53, -(1L << 53),
            999_999_999_999_999_999L,
            Long.MAX_VALUE, Long.MIN_VALUE);
    private static final List<String> TEXTS = List.of("", " ", "/", "a/b", "\n", "line\nbreak", "\u0000", "ä€𐍈",
            "rejected",
            "althing", "x".repeat(129), "y".repeat(5_000), "z".repeat(70_000), "\uD800", "\"}]", "../../x", "1.0");
    private static final List<BigDecimal> DECIMALS = List.of(BigDecimal.ZERO, BigDecimal.ONE, new BigDecimal("-1"),
            new BigDecimal("0.5"), new BigDecimal("0.0000000001"), new BigDecimal("9223372036854.775808"),
            new BigDecimal("1" + "0".repeat(98)), new BigDecimal("0." + "0".repeat(95) + "1"));
    private static final List<Integer> REPEATS = List.of(2, 3, 3, 3, 20, 60);

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return Shape.of(type);
        }
    };

    private final Dice dice;
    private final Map<Class<?>, List<Object>> seen = new HashMap<>();

    Tampering(Dice dice) {
        this.dice = dice;
    }

    /** The record with one component replaced. */
    static <T> T with(T value, String component, Object replacement) {
        Shape shape = SHAPES.get(value.getClass());
        Object[] parts = shape.parts(value);
        parts[shape.names().indexOf(component)] = replacement;
        return shape.make(value, parts).orElseThrow();
    }

    /** How a record is taken apart and put together. */
    private record Shape(List<String> names, List<Type> types, List<Method> readers, Constructor<?> maker) {
        static Shape of(Class<?> type) {
            List<RecordComponent> all = List.of(type.getRecordComponents());
            try {
                Constructor<?> maker = type
                        .getDeclaredConstructor(all.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
                return new Shape(all.stream().map(RecordComponent::getName).toList(),
                        all.stream().map(RecordComponent::getGenericType).toList(),
                        all.stream().map(RecordComponent::getAccessor).toList(), maker);
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(type + " is no record", e);
            }
        }

        Object[] parts(Object value) {
            Object[] parts = new Object[readers.size()];
            try {
                for (int i = 0; i < parts.length; i++) {
                    parts[i] = readers.get(i).invoke(value);
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("a component of " + value.getClass() + " cannot be read", e);
            }
            return parts;
        }

        @SuppressWarnings("unchecked")
        <T> Optional<T> make(T like, Object[] parts) {
            try {
                return Optional.of((T) like.getClass().cast(maker.newInstance(parts)));
            } catch (InvocationTargetException refused) {
                return Optional.empty();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(like.getClass() + " cannot be made", e);
            }
        }
    }

    /** Remembers the value and all that is in it, to turn up elsewhere. */
    void see(Object value) {
        if (value instanceof Record || value instanceof Blob) {
            List<Object> known = seen.computeIfAbsent(value.getClass(), type -> new ArrayList<>());
            if (known.size() < MOST_SEEN) {
                known.add(value);
            } else {
                known.set(dice.below(MOST_SEEN), value);
            }
        }
        if (value instanceof Record) {
            Arrays.stream(SHAPES.get(value.getClass()).parts(value)).forEach(this::see);
        } else if (value instanceof Collection<?> many) {
            many.stream().limit(3).forEach(this::see);
        } else if (value instanceof Optional<?> maybe) {
            maybe.ifPresent(this::see);
        }
    }

    /** The record with one field changed. */
    <T> T changed(T value) {
        Shape shape = SHAPES.get(value.getClass());
        Object[] parts = shape.parts(value);
        if (parts.length == 0) {
            return value;
        }
        int at = dice.below(parts.length);
        parts[at] = other(parts[at], shape.types().get(at));
        return shape.make(value, parts).orElse(value);
    }

    private Object other(Object value, Type type) {
        List<Object> known = seen.getOrDefault(value.getClass(), List.of());
        if (!known.isEmpty() && dice.chance(0.5)) {
            return dice.pick(known);
        }
        return switch (value) {
            case Long number -> dice.chance(0.3) ? number + dice.between(-2, 2) : dice.pick(NUMBERS);
            case Integer number ->
                dice.chance(0.3) ? number + (int) dice.between(-2, 2) : dice.pick(NUMBERS).intValue();
            case Boolean yes -> !yes;
            case String text -> dice.chance(0.2) ? text + "\n" + text : dice.pick(TEXTS);
            case BigDecimal number -> dice.pick(DECIMALS);
            case Instant time -> dice.pick(List.of(Instant.EPOCH, Instant.MAX, Instant.MIN,
                    time.isAfter(Instant.MAX.minusSeconds(1)) ? time : time.plusSeconds(1)));
            case Enum<?> one -> dice.pick(List.of(one.getDeclaringClass().getEnumConstants()));
            case Blob bytes -> Blob.of(new byte[dice.pick(List.of(0, 1, 100_000))]);
            case Optional<?> maybe -> maybe.isPresent() && dice.chance(0.6)
                    ? Optional.of(other(maybe.get(), type))
                    : maybe.isPresent() ? Optional.empty() : filled(type);
            case List<?> list -> list(list, type);
            case SortedMap<?, ?> map -> map(map);
            case Record inner -> changed(inner);
            default -> value;
        };
    }

    private Optional<?> filled(Type type) {
        Class<?> wanted = argument(type);
        if (wanted == Long.class) {
            return Optional.of(dice.pick(NUMBERS));
        }
        if (wanted == String.class) {
            return Optional.of(dice.pick(TEXTS));
        }
        List<Object> known = seen.getOrDefault(wanted, List.of());
        return known.isEmpty() ? Optional.empty() : Optional.of(dice.pick(known));
    }

    private static Class<?> argument(Type type) {
        return type instanceof ParameterizedType generic && generic.getActualTypeArguments()[0] instanceof Class<?> one
                ? one
                : Object.class;
    }

    private List<?> list(List<?> list, Type type) {
        var changed = new ArrayList<Object>(list);
        if (list.isEmpty()) {
            filled(type).ifPresent(changed::add);
            return changed;
        }
        int at = dice.below(list.size());
        switch (dice.below(4)) {
            case 0 -> changed.remove(at);
            case 1 -> {
                Object again = list.get(at);
                int times = dice.pick(REPEATS);
                for (int i = 1; i < times; i++) {
                    changed.add(again);
                }
            }
            default -> changed.set(at, other(list.get(at), Object.class));
        }
        return changed;
    }

    private SortedMap<?, ?> map(SortedMap<?, ?> map) {
        var changed = new TreeMap<Object, Object>(map);
        if (!map.isEmpty()) {
            Map.Entry<?, ?> entry = dice.pick(List.copyOf(map.entrySet()));
            if (dice.chance(0.3)) {
                changed.remove(entry.getKey());
            } else {
                changed.put(entry.getKey(), other(entry.getValue(), Object.class));
            }
        }
        return changed;
    }
}
