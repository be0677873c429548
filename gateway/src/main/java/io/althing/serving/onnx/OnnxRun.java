package io.althing.serving.onnx;

import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import io.althing.serving.runtime.TimeLimits;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/** One run of a session, ended when its time is over. ONNX Runtime looks between two operators, and in each round of a loop. */
final class OnnxRun implements AutoCloseable {
    private final OrtSession.RunOptions options;
    private final TimeLimits.Limit limit;
    private boolean closed;
    private boolean ended;

    OnnxRun(TimeLimits limits, Duration patience) throws OrtException {
        this.options = new OrtSession.RunOptions();
        this.limit = limits.begin(patience, this::end);
    }

    /** Frees the run's memory at its end. ONNX Runtime otherwise keeps it for the next, as long as the version is loaded. */
    void givesMemoryBack() throws OrtException {
        options.addRunConfigEntry("memory.enable_memory_arena_shrinkage", "cpu:0");
    }

    OrtSession.RunOptions options() {
        return options;
    }

    private synchronized void end() {
        if (!closed) {
            ended = true;
            try {
                options.setTerminate(true);
            } catch (OrtException e) {
                LoggerFactory.getLogger(OnnxRun.class).warn("a model run that takes too long cannot be stopped: {}",
                        e.getMessage());
            }
        }
    }

    /** Whether its time was over. */
    synchronized boolean ended() {
        return ended;
    }

    /** To be called by the thread that ran. */
    @Override
    public void close() {
        limit.close();
        synchronized (this) {
            closed = true;
            options.close();
        }
    }
}
