package io.althing.chaos.stores;

import io.althing.chaos.history.Operation;
import io.althing.chaos.history.Operation.Kind;
import io.althing.chaos.history.Operation.Outcome;
import io.althing.chaos.history.Operation.Result;
import io.althing.chaos.workload.Recorder;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.store.Consistency;
import io.althing.store.Read;
import io.althing.store.Receipt;
import io.althing.store.StoreFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes and reads one register, a tag, at whichever store it is told to ask, and records what it was answered. */
final class RegisterClient {
    static final ModelName MODEL = new ModelName("digits");
    private static final String KEY = "register";

    private final Stores stores;
    private final Recorder recorder;
    private final AtomicInteger asked = new AtomicInteger();

    RegisterClient(Stores stores, Recorder recorder) {
        this.stores = stores;
        this.recorder = recorder;
    }

    /** A proposal in the name of somebody who may make it. */
    static Proposal proposal(String id, String store, Actor.Role role, Command command) {
        var actor = new Actor("olga", Actor.Kind.PERSON, Optional.empty(), List.of(role), "token", Optional.empty());
        return new Proposal(id, actor, new NodeId(store), Optional.empty(), command);
    }

    /** Writes a new value; completes when the answer has come and is recorded, after the patience at the latest. */
    CompletableFuture<Void> write(String store, Duration patience) {
        int number = asked.incrementAndGet();
        String value = "value " + number;
        var set = proposal("request-" + number, store, Actor.Role.OPERATOR, new Command.SetTag(MODEL, KEY, value));
        return recorded(new Question(number, store, Kind.WRITE, value),
                stores.store(store).propose(set, patience).thenApply(RegisterClient::written));
    }

    /** Reads what the register holds now, which a majority must confirm. */
    CompletableFuture<Void> read(String store, Duration patience) {
        return recorded(new Question(asked.incrementAndGet(), store, Kind.READ, ""),
                stores.store(store).read(new Consistency.Linearizable(patience),
                        state -> state.get(Table.TAGS, Table.key(MODEL, KEY))
                                .map(tag -> new Result(Outcome.OK, tag.value(), tag.revision(), 0, Operation.NONE))
                                .orElse(new Result(Outcome.OK, "", 0, 0, Operation.NONE)))
                        .thenApply(RegisterClient::seen));
    }

    private record Question(int number, String store, Kind kind, String value) {}

    private CompletableFuture<Void> recorded(Question question, CompletableFuture<Result> answer) {
        long called = recorder.now();
        return answer.exceptionally(RegisterClient::failed).thenAccept(result -> recorder.add(
                new Operation("request-" + question.number(), question.store(), KEY, question.kind(), question.value(),
                        Operation.NONE, called, recorder.now(), result)));
    }

    private static Result written(Receipt receipt) {
        return receipt.accepted()
                ? new Result(Outcome.OK, "", receipt.index(), receipt.index(),
                        receipt.auditIndex().orElse(Operation.NONE))
                : Result.FAILED;
    }

    private static Result seen(Read<Result> read) {
        Result seen = read.value();
        return new Result(seen.outcome(), seen.seen(), seen.revision(), read.index(), Operation.NONE);
    }

    private static Result failed(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof StoreFailure failure) {
            return switch (failure.reason()) {
                case OUTCOME_UNKNOWN, STOPPED -> Result.UNKNOWN;
                case NO_QUORUM, OVERLOADED, NOT_LEADER, TOO_FAR_BEHIND, REPLICAS_DIFFER, DISK_FULL,
                        REFUSED ->
                    Result.FAILED;
            };
        }
        throw new IllegalStateException("a store failed with something it never promised", cause);
    }
}
