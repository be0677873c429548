package io.althing.agent.port;

import io.althing.agent.link.RegistryAnswer;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Brings answers from other threads to the agent's own. */
public final class Inbox {
    private final Queue<Runnable> letters = new ConcurrentLinkedQueue<>();
    private final Runnable wake;

    /** @param wake called, on any thread, when something came in */
    public Inbox(Runnable wake) {
        this.wake = wake;
    }

    /** Has the answer taken on the agent's thread; a future that fails against its contract counts as an unknown outcome. */
    public <T> void when(CompletableFuture<RegistryAnswer<T>> future, Consumer<RegistryAnswer<T>> take) {
        CompletableFuture<RegistryAnswer<T>> _ = future.whenComplete((answer,
                failure) -> post(() -> take.accept(failure == null
                        ? answer
                        : new RegistryAnswer.Unknown<>(String.valueOf(failure.getMessage())))));
    }

    public void post(Runnable letter) {
        letters.add(letter);
        wake.run();
    }

    /** Takes everything that came in, each by the runner; whether there was anything. */
    public boolean takeAll(Consumer<Runnable> runner) {
        boolean any = false;
        for (Runnable letter = letters.poll(); letter != null; letter = letters.poll()) {
            runner.accept(letter);
            any = true;
        }
        return any;
    }
}
