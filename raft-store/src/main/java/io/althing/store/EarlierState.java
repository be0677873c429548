package io.althing.store;

import io.althing.codec.Codecs;
import io.althing.codec.StateCodec;
import io.althing.registry.RegionRecord;
import io.althing.registry.Table;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueView;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells a state that a build wrote before states said which format they have, and whose log this build would read as something else. Such a state
 * holds tables that are gone, rows that lack what every row has today, or regions with one key where there is a list.
 */
public final class EarlierState {
    private static final Map<String, Table<?>> TABLES = Table.all().stream()
            .collect(Collectors.toMap(Table::name, Function.identity()));
    private static final int ROWS_AT_ONCE = 32;
    private static final byte[] FIRST_ROW = {'s'};

    private EarlierState() {}

    /** The first thing that gives it away, a clause; empty for a state that this build reads as a whole. */
    public static Optional<String> sign(KeyValueView view, Codecs codecs) {
        byte[] end = KeyValue.endOfPrefix(FIRST_ROW);
        byte[] from = FIRST_ROW;
        while (true) {
            List<KeyValue.Entry> rows = view.range(from, end, ROWS_AT_ONCE);
            Optional<String> sign = rows.stream().flatMap(row -> sign(row, codecs.states()).stream()).findFirst();
            if (sign.isPresent() || rows.size() < ROWS_AT_ONCE) {
                return sign;
            }
            byte[] last = rows.getLast().key();
            from = Arrays.copyOf(last, last.length + 1);
        }
    }

    private static Optional<String> sign(KeyValue.Entry row, StateCodec codec) {
        String key = new String(row.key(), StandardCharsets.UTF_8);
        String name = key.substring(1, Math.max(1, key.indexOf('\0')));
        Table<?> table = TABLES.get(name);
        if (table == null) {
            return Optional.of("it has a table '" + name + "'");
        }
        try {
            return codec.decode(table, row.value()) instanceof RegionRecord region && region.publicKeys().isEmpty()
                    ? Optional.of("region " + region.region() + " has no list of keys")
                    : Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of("a row of table '" + name + "' cannot be read: " + e.getMessage());
        }
    }
}
