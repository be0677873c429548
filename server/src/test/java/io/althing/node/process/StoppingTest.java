package io.althing.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StoppingTest {
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    @Test
    void a_process_that_takes_long_to_close_is_not_interrupted_while_it_saves_its_files() throws Exception {
        var stopping = new Stopping(Thread.currentThread(), AT_ONCE);
        stopping.up();
        Thread signal = Thread.ofPlatform().start(stopping::stopAndWait);
        stopping.awaitRequest();

        // longer than a process has to start
        assertThat(signal.join(Duration.ofMillis(100))).isFalse();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        assertThat(stopping.interruptedStart()).isFalse();

        stopping.over();
        signal.join();
    }

    @Test
    void a_process_that_waits_for_others_before_it_is_up_is_interrupted() throws Exception {
        var others = new CountDownLatch(1);
        var waited = new CompletableFuture<Boolean>();
        Thread main = Thread.ofPlatform().unstarted(() -> {
            try {
                others.await();
                waited.complete(true);
            } catch (InterruptedException e) {
                waited.complete(false);
            }
        });
        var stopping = new Stopping(main, AT_ONCE);
        main.start();
        Thread signal = Thread.ofPlatform().start(stopping::stopAndWait);

        assertThat(waited.get(10, TimeUnit.SECONDS)).isFalse();
        assertThat(stopping.interruptedStart()).isTrue();
        stopping.over();
        signal.join();
    }
}
