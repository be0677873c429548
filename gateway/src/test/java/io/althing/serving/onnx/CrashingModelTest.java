package io.althing.serving.onnx;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ai.onnxruntime.OrtException;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.WantedVersion;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashingModelTest {
    @Test
    void a_model_that_crashes_while_it_is_tried_is_refused_with_that_cause(@TempDir Path directory) {
        ModelProcess.Starter crashing = (socket, times) -> {
            for (int i = 0; i < times; i++) {
                SocketChannel.open(UnixDomainSocketAddress.of(socket)).close();
            }
            return new Crashed();
        };

        assertThatThrownBy(() -> ModelProcessesTest.loaded(crashing, directory))
                .hasMessageContaining("exit code 1, as when ONNX Runtime crashes");
    }

    @Test
    void a_file_that_crashes_its_trial_before_a_registration_is_refused_with_cause_and_remedy() {
        assertThatThrownBy(() -> trialEnded(1, TrialProcess.RUNS)).isInstanceOf(ModelLoadException.class)
                .hasMessageContainingAll("ONNX Runtime crashes on it", "KNNImputer", "serve it by an upstream");
    }

    @Test
    void a_file_is_not_blamed_for_a_machine_that_cannot_try_it() {
        assertThatThrownBy(() -> trialEnded(1)).isInstanceOf(ModelFile.Untried.class)
                .hasMessageContaining("Java does not start");
        assertThatThrownBy(() -> trialEnded(137, TrialProcess.RUNS)).isInstanceOf(ModelFile.Untried.class)
                .hasMessageContaining("out of memory");
        assertThatThrownBy(
                () -> trialEnded(0, TrialProcess.RUNS, ModelMessage.text(TrialProcess.NO_RUNTIME, "no glibc")))
                .isInstanceOf(ModelFile.Untried.class).hasMessageContaining("does not load (no glibc)");
    }

    @Test
    void agents_are_not_blamed_for_a_locale_that_the_registering_machine_lacks() {
        var cause = new OrtException("Failed to construct locale with name:en_US.UTF-8:locale::facet name not valid");
        ModelMessage said = TrialProcess.refusal(new ModelLoadException(DIGITS, V1, OnnxReason.of(cause), cause));

        assertThatThrownBy(() -> trialEnded(0, TrialProcess.RUNS, said)).isInstanceOf(ModelFile.Untried.class)
                .hasMessageContaining("en_US.UTF-8, which this machine does not have");
    }

    @Test
    void a_model_that_is_too_slow_for_its_registration_may_be_fast_enough_for_agents() {
        ModelMessage said = TrialProcess.refusal(
                ModelLoadException.unanswered(DIGITS, V1, new InferenceException(Fault.LATE, "no answer in time")));

        assertThatThrownBy(() -> trialEnded(0, TrialProcess.RUNS, said)).isInstanceOf(ModelFile.Untried.class)
                .hasMessageContainingAll("no answer in time", "where gateway.timeoutSeconds is higher");
    }

    private static void trialEnded(int exit, ModelMessage... frames) throws Exception {
        var said = new ByteArrayOutputStream();
        for (ModelMessage message : frames) {
            message.writeTo(new DataOutputStream(said));
        }
        TrialProcess.outcome(new WantedVersion(DIGITS, V1, Path.of("model.onnx"), ModelSchema.UNKNOWN),
                said.toByteArray(), exit);
    }

    /** Its exit is known only when the thread that started it waits for that, or has killed it. */
    private static final class Crashed extends Process {
        private final Thread starter = Thread.currentThread();
        private volatile boolean destroyed;

        @Override
        public int waitFor() {
            while (isAlive()) {
                Thread.onSpinWait();
            }
            return exitValue();
        }

        @Override
        public boolean isAlive() {
            return !destroyed
                    && !(LockSupport.getBlocker(starter) instanceof CompletableFuture.AsynchronousCompletionTask);
        }

        @Override
        public int exitValue() {
            return 1;
        }

        @Override
        public long pid() {
            return -1;
        }

        @Override
        public Stream<ProcessHandle> descendants() {
            return Stream.empty();
        }

        @Override
        public void destroy() {
            destroyed = true;
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }
    }
}
