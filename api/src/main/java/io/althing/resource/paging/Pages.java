package io.althing.resource.paging;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.http.Wire;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.Weight;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists in pages that stay put while rows come and go: a page token names the last key given out. A page ends at {@link Weight#PAGE}. */
public final class Pages {
    private static final int MOST = 1000;
    private static final int USUAL = 100;
    private static final int SCAN = 5000;

    private Pages() {}

    /** One page of rows. */
    public record Page<T>(List<T> items, Optional<String> next) {}

    /** What part of a list a call wants. */
    public record Wanted(Optional<String> after, int size) {
        public static Wanted of(Call call) {
            int size = call.query("pageSize", text -> {
                int number = Integer.parseInt(text);
                if (number < 1 || number > MOST) {
                    throw new IllegalArgumentException("a page has 1 to " + MOST + " items");
                }
                return number;
            }).orElse(USUAL);
            return new Wanted(call.query("pageToken", Wanted::key).filter(key -> !key.isEmpty()), size);
        }

        /** @param given whether this list may have given out a token with that key */
        public static Wanted of(Call call, Predicate<String> given) {
            Wanted wanted = of(call);
            if (wanted.after().filter(given.negate()).isPresent()) {
                throw notTheOneBefore();
            }
            return wanted;
        }

        private static String key(String token) {
            try {
                return new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
            } catch (IllegalArgumentException e) {
                throw notTheOneBefore();
            }
        }

        private static ProblemException notTheOneBefore() {
            return Problems.invalidField("pageToken", "it must be the nextPageToken of the page before").asException();
        }

        /** Reads the page of the table's rows under the prefix that pass the filter. */
        public <T> Page<T> read(RegistryState state, Table<T> table, String prefix, Predicate<T> filter) {
            return read(state, table, prefix, filter, row -> row);
        }

        /** @param complete makes an item of a row */
        <T, W> Page<W> read(RegistryState state, Table<T> table, String prefix, Predicate<T> filter,
                Function<T, W> complete) {
            List<W> items = new ArrayList<>();
            Optional<String> last = after;
            long weight = 0;
            int atOnce = Math.min(size + 1, table.atOnce());
            for (int scanned = 0; scanned < SCAN; scanned += atOnce) {
                List<RegistryState.Row<T>> rows = state.range(table, prefix, last, atOnce);
                for (RegistryState.Row<T> row : rows) {
                    if (items.size() == size || weight >= Weight.PAGE) {
                        return new Page<>(items, last);
                    }
                    last = Optional.of(row.key());
                    if (filter.test(row.value())) {
                        items.add(complete.apply(row.value()));
                        weight += Weight.of(items.getLast());
                    }
                }
                if (rows.size() < atOnce) {
                    return new Page<>(items, Optional.empty());
                }
            }
            return new Page<>(items, last);
        }

        /** Whether the beginning of a list holds the page and one more item. */
        public <T> boolean within(List<T> first, Function<T, String> key) {
            int last = after.map(first.stream().map(key).toList()::indexOf).orElse(-1);
            return (after.isEmpty() || last >= 0) && last + 1 + size < first.size();
        }

        /** The page of items that are at hand, in the order of their keys. The last item of the page before may be gone. */
        public <T> Page<T> byKey(Stream<T> all, Function<T, String> key) {
            return new Wanted(Optional.empty(), size).cut(all
                    .filter(item -> key.apply(item).compareTo(after.orElse("")) > 0)
                    .sorted(Comparator.comparing(key)).toList(), key);
        }

        /** The page of a list that is at hand, by a name that each item keeps. */
        public <T> Page<T> cut(List<T> all, Function<T, String> key) {
            int from = after.map(last -> all.stream().map(key).toList().indexOf(last)).map(last -> {
                if (last < 0) {
                    throw notTheOneBefore();
                }
                return last + 1;
            }).orElse(0);
            List<T> items = all.stream().skip(from).limit(size).takeWhile(Weight.upTo(Weight.PAGE)).toList();
            return new Page<>(items, from + items.size() < all.size()
                    ? Optional.of(key.apply(items.getLast()))
                    : Optional.empty());
        }
    }

    /** Answers with a page of rows under the prefix, each as its record. */
    public static <T extends Record> Future<Answer> of(Call call, Table<T> table, String prefix) {
        return of(call, table, prefix, (state, row) -> true, Wire::json);
    }

    /** Answers with a page of the rows that pass the filter, each as the function shows it. */
    public static <T> Future<Answer> of(Call call, Table<T> table, String prefix,
            BiPredicate<RegistryState, T> filter, BiFunction<Wire, T, Json> show) {
        Wanted wanted = Wanted.of(call, key -> key.startsWith(prefix));
        return call.list(state -> wanted.read(state, table, prefix, row -> filter.test(state, row)),
                page -> items(page, call.wire(), show));
    }

    /** Answers with a page of rows under the prefix, each with what the state has about it besides. */
    public static <T, W> Future<Answer> completed(Call call, Table<T> table, String prefix,
            Function<RegistryState, Function<T, W>> complete, BiFunction<Wire, W, Json> show) {
        Wanted wanted = Wanted.of(call, key -> key.startsWith(prefix));
        return call.list(state -> wanted.read(state, table, prefix, _ -> true, complete.apply(state)),
                page -> items(page, call.wire(), show));
    }

    public static <T> Json items(Page<T> page, Wire wire, BiFunction<Wire, T, Json> show) {
        Map<String, Json> fields = new TreeMap<>();
        fields.put("items", Json.array(page.items().stream().map(item -> show.apply(wire, item)).toList()));
        page.next().ifPresent(key -> fields.put("nextPageToken", Json.string(
                Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(StandardCharsets.UTF_8)))));
        return Json.object(fields);
    }

    /** A list that is always whole. */
    public static Json whole(List<Json> items) {
        return Json.object(Map.of("items", Json.array(items)));
    }
}
