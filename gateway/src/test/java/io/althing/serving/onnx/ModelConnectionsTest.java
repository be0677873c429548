package io.althing.serving.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The connections between an agent and a model's process, with both ends in this one. */
class ModelConnectionsTest {
    private static final ModelMessage TEN_SECONDS = new ModelMessage(10_000, new byte[1]);

    @TempDir
    Path directory;
    private final List<SocketChannel> sockets = new ArrayList<>();
    private final AtomicLong now = new AtomicLong();

    /** A process that has no work of its own. */
    private static final class Idle extends Process {
        private final CompletableFuture<Process> exit = new CompletableFuture<>();

        @Override
        public CompletableFuture<Process> onExit() {
            return exit;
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

        @Override
        public int waitFor() {
            return exit.join().exitValue();
        }

        @Override
        public int exitValue() {
            return 0;
        }

        @Override
        public void destroy() {
            exit.complete(this);
        }
    }

    @AfterEach
    void close() throws IOException {
        for (SocketChannel socket : sockets) {
            socket.close();
        }
    }

    private ModelSession start(ModelMessage... said) throws IOException, ModelLoadException {
        return ModelProcessesTest.loaded((socket, times) -> {
            for (int i = 0; i < times; i++) {
                sockets.add(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
            }
            for (ModelMessage message : said) {
                new ModelChannel(sockets.getFirst(), 0).send(message);
            }
            return new Idle();
        }, directory);
    }

    private void assertClosedByTheAgent() throws IOException {
        for (SocketChannel socket : sockets) {
            socket.configureBlocking(false);
            socket.read(ByteBuffer.allocate(1000));
            assertThat(socket.read(ByteBuffer.allocate(1))).isEqualTo(-1);
        }
    }

    @Test
    void a_process_that_has_ended_leaves_no_connection_open_in_the_agent() throws Exception {
        start(new ModelMessage(0, TensorBytes.of(ModelSchema.UNKNOWN)), new ModelMessage(0, new byte[0])).close();

        assertClosedByTheAgent();
    }

    @Test
    void a_model_that_does_not_load_leaves_no_connection_open_in_the_agent() throws Exception {
        assertThatThrownBy(() -> start(ModelMessage.text(ModelServer.NOT_NOW, "no memory")))
                .hasMessageContaining("no memory");

        assertClosedByTheAgent();
    }

    private Questions connect() throws IOException {
        try (var door = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            door.bind(UnixDomainSocketAddress.of(directory.resolve("s")));
            sockets.add(SocketChannel.open(door.getLocalAddress()));
            sockets.add(door.accept());
        }
        return new Questions(new ModelChannel(sockets.getLast(), 1), now::get);
    }

    private void ask(int questions) throws IOException {
        var agent = new ModelChannel(sockets.getFirst(), 0);
        for (int i = 0; i < questions; i++) {
            agent.write(TEN_SECONDS);
        }
        agent.flush();
    }

    /** How many milliseconds the next question is given; it takes four seconds. */
    private int answer(Questions questions) throws IOException {
        int millis = questions.next().word();
        now.addAndGet(Duration.ofSeconds(4).toNanos());
        questions.takeIn();
        return millis;
    }

    @Test
    void slow_questions_that_come_together_end_before_the_agent_takes_the_process_for_hung() throws Exception {
        Questions questions = connect();
        ask(4);

        assertThat(List.of(answer(questions), answer(questions), answer(questions), answer(questions)))
                .containsExactly(10_000, 7_000, 3_000, 0);
    }

    @Test
    void a_question_that_follows_a_slow_answer_has_all_of_its_time() throws Exception {
        Questions questions = connect();
        ask(1);
        answer(questions);
        ask(1);

        assertThat(answer(questions)).isEqualTo(10_000);
    }
}
