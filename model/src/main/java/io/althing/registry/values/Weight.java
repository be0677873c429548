package io.althing.registry.values;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * About how many bytes a value takes in memory, for bounding work by size. Replicated rules depend on these numbers. An absent field weighs nothing, so a
 * new optional field changes no weight of an earlier row.
 */
public final class Weight {
    /** A page of a list ends with the item that reaches it. */
    public static final long PAGE = 2 << 20;

    private static final int VALUE = 32;
    private static final ClassValue<List<Function<Object, Object>>> READERS = new ClassValue<>() {
        @Override
        protected List<Function<Object, Object>> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents()).map(Records::reader).toList();
        }
    };

    private Weight() {}

    public static long of(Object value) {
        return switch (value) {
            case String text -> VALUE + text.length();
            case Blob blob -> VALUE + blob.size();
            case byte[] bytes -> VALUE + bytes.length;
            case Optional<?> maybe -> maybe.isPresent() ? of(maybe.get()) : 0;
            case Collection<?> items -> sum(items);
            case Map<?, ?> entries -> sum(entries.keySet()) + sum(entries.values());
            case Record whole -> {
                long sum = 0;
                for (Function<Object, Object> reader : READERS.get(whole.getClass())) {
                    sum += of(reader.apply(whole));
                }
                yield sum;
            }
            case null, default -> VALUE;
        };
    }

    private static long sum(Collection<?> items) {
        long sum = 0;
        for (Object item : items) {
            sum += of(item);
        }
        return sum;
    }

    /** For one {@code takeWhile}: accepts values until those before weigh so much, and so always the first. */
    public static Predicate<Object> upTo(long most) {
        return new Predicate<>() {
            private long taken;

            @Override
            public boolean test(Object value) {
                boolean room = taken < most;
                taken += room ? of(value) : 0;
                return room;
            }
        };
    }
}
