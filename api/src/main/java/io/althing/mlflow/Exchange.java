package io.althing.mlflow;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.registry.RegistryState;
import io.althing.registry.command.Command;
import io.althing.registry.rules.Registry;
import io.althing.store.Receipt;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** One request of an MLflow client, and the registry on its behalf. One event loop. */
final class Exchange {
    private final Call call;
    private final Fields fields;
    private final String origin;
    private final Supplier<String> ids;

    /** @param ids makes the ids of changes */
    Exchange(Call call, Supplier<String> ids) {
        this.call = call;
        this.fields = Fields.of(call);
        this.origin = call.origin();
        this.ids = ids;
    }

    Call call() {
        return call;
    }

    Fields fields() {
        return fields;
    }

    String origin() {
        return origin;
    }

    <T> Future<T> read(Function<View, T> query) {
        return call.read(deferring(query)).map(read -> read.value().get());
    }

    <T> Future<T> readBack(Receipt receipt, Function<View, T> query) {
        return call.readBack(receipt, deferring(query)).map(read -> read.value().get());
    }

    /** Answers by a query that may read many rows. */
    Future<Answer> search(Function<View, Json> query) {
        return call.list(deferring(query), Supplier::get);
    }

    /** A refusal is thrown only outside the store, which takes an exception for a fault of its own. */
    private <T> Function<RegistryState, Supplier<T>> deferring(Function<View, T> query) {
        return state -> {
            try {
                T value = query.apply(new View(state, origin));
                return () -> value;
            } catch (ProblemException refusal) {
                return () -> {
                    throw refusal;
                };
            }
        };
    }

    /** For a request that may need no change: a success would tell the caller that the token may write. */
    void requireRight(View view, Command command) {
        Registry.forbidden(view.state(), call.actor(), command).ifPresent(refusal -> {
            throw Problems.of(refusal, call.actor()).asException();
        });
    }

    /** Makes the change that follows from the present state. */
    Future<Receipt> change(Function<View, Command> command) {
        return read(command).compose(made -> write(made, ids.get(), Optional.empty()));
    }

    /** Makes a change on a revision that was read; see {@link #untilCurrent}. */
    Future<Receipt> write(Command command, long revision) {
        return write(command, ids.get(), Optional.of(revision));
    }

    Future<Receipt> write(Command command) {
        return write(command, ids.get(), Optional.empty());
    }

    /** Clients send no key, so after a change of leader the node finds out what became of the command. */
    private Future<Receipt> write(Command command, String id, Optional<Long> revision) {
        return until("outcome-unknown", () -> call.propose(command, id, () -> revision));
    }

    /** Reads and writes again while somebody else changes the same thing in between. */
    <T> Future<T> untilCurrent(Supplier<Future<T>> attempt) {
        return until("stale-revision", attempt)
                .recover(failure -> Future.failedFuture(Refusals.is(failure, "stale-revision")
                        ? Refusals.later("Others change the same thing all the time; nothing was changed, try again.")
                        : failure));
    }

    private <T> Future<T> until(String passing, Supplier<Future<T>> attempt) {
        return attempt.get().recover(failure -> Refusals.is(failure, passing) && call.left().toMillis() > 0
                ? until(passing, attempt)
                : Future.failedFuture(failure));
    }
}
