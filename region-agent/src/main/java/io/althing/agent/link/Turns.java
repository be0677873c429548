package io.althing.agent.link;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lets a few requests of one kind be on their way, and the others wait in order: thousands at once would be refused by the node, and hold up a rollback.
 * When the node leaves one unanswered, those that wait are given up, so none waits for more than one timeout. Any thread.
 */
final class Turns<T> {
    private final int most;
    private final Queue<Waiting<T>> waiting = new ArrayDeque<>();
    private int sent;

    private record Waiting<T>(Supplier<CompletableFuture<RegistryAnswer<T>>> request,
            CompletableFuture<RegistryAnswer<T>> answer) {}

    Turns(int most) {
        this.most = most;
    }

    /** @param request does not throw */
    CompletableFuture<RegistryAnswer<T>> take(Supplier<CompletableFuture<RegistryAnswer<T>>> request) {
        var own = new Waiting<>(request, new CompletableFuture<>());
        if (admitted(own)) {
            send(own);
        }
        return own.answer();
    }

    private synchronized boolean admitted(Waiting<T> own) {
        if (sent == most) {
            waiting.add(own);
            return false;
        }
        sent++;
        return true;
    }

    private void send(Waiting<T> own) {
        var _ = own.request().get().exceptionally(HttpAnswers::lost).thenAccept(answer -> {
            own.answer().complete(answer);
            if (answer instanceof RegistryAnswer.NotNow || answer instanceof RegistryAnswer.Unknown) {
                givenUp().forEach(other -> other.answer()
                        .complete(new RegistryAnswer.NotNow<>("an earlier request " + answer.words())));
            }
            next().ifPresent(this::send);
        });
    }

    private synchronized List<Waiting<T>> givenUp() {
        List<Waiting<T>> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    private synchronized Optional<Waiting<T>> next() {
        Optional<Waiting<T>> next = Optional.ofNullable(waiting.poll());
        sent -= next.isEmpty() ? 1 : 0;
        return next;
    }
}
