package io.althing.serving.runtime;

import static io.althing.raft.RaftTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RestartedModelTest {
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<CompletableFuture<String>> lives = new LinkedBlockingQueue<>();
    /** What the next starts meet; each start waits for its own. */
    private final SynchronousQueue<Runnable> starts = new SynchronousQueue<>();

    @AfterEach
    void stop() {
        clock.shutdownNow();
    }

    private record Model() implements LoadedModel {
        @Override
        public ModelSchema schema() {
            return ModelSchema.UNKNOWN;
        }

        @Override
        public List<Tensor> infer(InferRequest request, Duration patience) {
            return List.of();
        }

        @Override
        public void close() {}
    }

    private RestartedModel.Life<LoadedModel> life() {
        var end = new CompletableFuture<String>();
        lives.add(end);
        return new RestartedModel.Life<>(new Model(), end, end::complete);
    }

    private RestartedModel<LoadedModel> started() throws ModelLoadException {
        return new RestartedModel<>(() -> {
            if (!lives.isEmpty()) {
                try {
                    starts.take().run();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
            return life();
        }, "digits v1", clock);
    }

    private void letStart(Runnable meets) throws InterruptedException {
        assertThat(starts.offer(meets, 20, TimeUnit.SECONDS)).as("a start was tried").isTrue();
    }

    private void awaitLives(int wanted) throws InterruptedException {
        await("a new life", () -> lives.size() >= wanted);
        assertThat(lives).hasSize(wanted);
    }

    @Test
    void it_is_started_again_whatever_error_the_start_before_met() throws Exception {
        started();
        lives.element().complete("signal 9 ended it");
        letStart(() -> {
            throw new OutOfMemoryError("unable to create native thread");
        });
        letStart(() -> {
            throw new IllegalStateException("a bug");
        });
        letStart(() -> {});
        awaitLives(2);
    }

    @Test
    void a_version_whose_process_has_ended_is_missing_for_a_rollback() throws Exception {
        RestartedModel<LoadedModel> model = started();
        assertThat(model.down()).isEmpty();
        lives.element().complete("signal 9 ended it");
        assertThat(model.down().orElseThrow()).contains("signal 9 ended it");
    }

    @Test
    void one_restart_is_excused_but_not_one_soon_after_it() throws Exception {
        RestartedModel<LoadedModel> model = started();
        assertThat(model.restarting()).isFalse();
        lives.element().complete("signal 9 ended it");
        assertThat(model.restarting()).isTrue();
        letStart(() -> {});
        awaitLives(2);
        await("the end of the restart", () -> !model.restarting());

        List.copyOf(lives).getLast().complete("signal 11 ended it");
        assertThat(model.restarting()).isFalse();
    }
}
