package io.althing.agent.analysis;

import java.util.concurrent.Executor;

/**
 * Runs long computations on platform threads. A virtual thread that computes never yields its carrier, and there is only one for each CPU: loading
 * versions and asking Prometheus would wait for it.
 */
record Computing(Executor background) implements Executor {
    @Override
    public void execute(Runnable work) {
        background.execute(() -> {
            if (Thread.currentThread().isVirtual()) {
                await(Thread.ofPlatform().name("computing").daemon().start(work));
            } else {
                work.run();
            }
        });
    }

    private static void await(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
