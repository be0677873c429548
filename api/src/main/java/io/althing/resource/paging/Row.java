package io.althing.resource.paging;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.http.Wire;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.store.Receipt;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * One row of the registry as a resource.
 *
 * @param noun what it is called when it is missing
 * @param show the row as JSON
 * @param caching the answer's {@code Cache-Control}; empty if nothing but the row is shown, so that its revision tells whether it has changed
 */
public record Row<T>(String noun, Function<RegistryState, Optional<T>> find, BiFunction<Wire, T, Json> show,
        ToLongFunction<T> revision, Optional<String> caching) {
    /** A row shown together with others, or with what changes by itself. */
    public Row(String noun, Function<RegistryState, Optional<T>> find, BiFunction<Wire, T, Json> show,
            ToLongFunction<T> revision) {
        this(noun, find, show, revision, Optional.of(Answer.NOT_KEPT));
    }

    /** A row shown as its record. */
    public static <T extends Record> Row<T> of(String noun, Table<T> table, String key, ToLongFunction<T> revision) {
        return new Row<>(noun + " '" + key + "'", state -> state.get(table, key), Wire::json, revision,
                Optional.empty());
    }

    /** Without another row that has taken the name since. */
    public Row<T> only(Predicate<T> same) {
        return new Row<>(noun, state -> find.apply(state).filter(same), show, revision, caching);
    }

    /** The row as it is. */
    public Future<Answer> get(Call call) {
        return call.read(find).map(read -> call.fresh(read,
                shown(call, read.value().orElseThrow(() -> Problems.missing(noun).asException()))));
    }

    /** The row as it is after the change. */
    public Future<Answer> after(Call call, Receipt receipt, int status) {
        return call.readBack(receipt, find).map(read -> {
            if (read.value().isEmpty()) {
                throw Problem
                        .of("outcome-unknown", 504,
                                "the change took effect; since then somebody has removed the " + noun)
                        .with("rule", "removed-since").asException();
            }
            return written(call, receipt, status, read.value().get());
        });
    }

    /** @param made the row as the change made it, for a request that is repeated after the row's deletion */
    public Future<Answer> after(Call call, Receipt receipt, int status, Supplier<Future<T>> made) {
        return call.readBack(receipt, find).compose(read -> read.value().map(Future::succeededFuture).orElseGet(made))
                .map(row -> written(call, receipt, status, row));
    }

    private Answer written(Call call, Receipt receipt, int status, T row) {
        Answer answer = shown(call, row);
        return Call.written(receipt, new Answer(status, answer.mediaType(), answer.body(), answer.headers()));
    }

    private Answer shown(Call call, T row) {
        Answer answer = Answer.ok(show.apply(call.wire(), row)).revision(revision.applyAsLong(row));
        return caching.map(rule -> answer.with("Cache-Control", rule)).orElse(answer);
    }
}
