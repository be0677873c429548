package io.althing.serving.runtime;

import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A version whose process is started again whenever it ends: at once if it ran for a while, else later each time. */
public final class RestartedModel<M extends LoadedModel> implements LoadedModel {
    private static final Logger LOG = LoggerFactory.getLogger(RestartedModel.class);
    private static final Duration STEADY = Duration.ofMinutes(1);
    private static final long LONGEST_PAUSE = 60;

    private final Start<M> start;
    private final String name;
    private final ScheduledExecutorService clock;
    private final ModelSchema schema;
    private volatile Life<M> life;
    private volatile boolean restarting;
    private volatile boolean closed;

    /** Starts a process and waits until its model can be asked. */
    public interface Start<M> {
        Life<M> start() throws ModelLoadException;
    }

    /**
     * A process that runs the version.
     *
     * @param end why it ended, a clause; completed when it has
     * @param kill ends it for a reason
     */
    public record Life<M>(M model, CompletableFuture<String> end, Consumer<String> kill) {}

    public RestartedModel(Start<M> start, String name, ScheduledExecutorService clock) throws ModelLoadException {
        this(start.start(), start, name, clock);
    }

    /** @param first may have ended */
    public RestartedModel(Life<M> first, Start<M> start, String name, ScheduledExecutorService clock) {
        this.start = start;
        this.name = name;
        this.clock = clock;
        this.life = first;
        this.schema = life.model().schema();
        watch(life, 0);
    }

    private void watch(Life<M> now, long pause) {
        long since = System.nanoTime();
        var _ = now.end().thenAccept(why -> {
            if (!closed && !clock.isShutdown()) {
                boolean steady = System.nanoTime() - since > STEADY.toNanos();
                long next = steady ? 0 : pause;
                restarting = next == 0;
                LOG.error("the process of {} has ended: {}; it starts again{}", name, why,
                        next == 0 ? "" : " in " + next + " s");
                again(next);
            }
        });
    }

    private void again(long pause) {
        var _ = clock.schedule(() -> Thread.ofVirtual().name(name + "-start").start(() -> start(pause)), pause,
                TimeUnit.SECONDS);
    }

    private void start(long paused) {
        long next = Math.min(LONGEST_PAUSE, Math.max(1, 2 * paused));
        if (closed) {
            return;
        }
        try {
            Life<M> now = start.start();
            life = now;
            restarting = false;
            if (closed) {
                now.kill().accept("it is not needed any more");
                return;
            }
            LOG.info("{} runs again", name);
            watch(now, next);
        } catch (ModelLoadException e) {
            failed(e.why(), next);
        } catch (RuntimeException | Error e) {
            LOG.debug("{} does not run again", name, e);
            failed(e.toString(), next);
        }
    }

    private void failed(String why, long next) {
        restarting = false;
        if (closed) {
            return;
        }
        LOG.error("{} does not run again: {}; trying again in {} s", name, why, next);
        again(next);
    }

    @Override
    public ModelSchema schema() {
        return schema;
    }

    @Override
    public Optional<String> down() {
        return Optional.of(life.end()).filter(CompletableFuture::isDone).map(
                end -> "its process does not run (" + end.join()
                        + "); the agent's log tells why it has not started again");
    }

    /** The model as it runs now, or ran last. */
    public M model() {
        if (closed) {
            throw new IllegalStateException("the model is closed");
        }
        return life.model();
    }

    @Override
    public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
        return model().infer(request, patience);
    }

    /** Not if it ended again soon after a start, or did not start: then its requests fail. */
    @Override
    public boolean restarting() {
        return restarting;
    }

    @Override
    public Fault blame() {
        return life.model().blame();
    }

    @Override
    public void warm(ModelSchema declared, Duration patience) throws InferenceException {
        life.model().warm(declared, patience);
    }

    @Override
    public void close() {
        closed = true;
        life.kill().accept("it is not needed any more");
    }
}
