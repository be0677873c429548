package io.althing.serving.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.files.Trees;
import io.althing.serving.hosting.VersionBed;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipReader;
import io.althing.serving.oip.OipWriter;
import io.althing.serving.oip.TensorRoom;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.serving.runtime.TimeLimits;
import io.althing.serving.runtime.WantedVersion;
import io.althing.time.Poll;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

public class ModelProcessesTest extends ModelRuntimeContract {
    static final Poll SOON = Poll.every(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1));
    private static final InferRequest QUESTION = rows(1);

    private final ModelProcesses processes;

    ModelProcessesTest() {
        processes = new ModelProcesses(1L << 30);
    }

    @Override
    protected ModelRuntime runtime(Path artifact) {
        return processes;
    }

    private static ModelProcesses processes(Duration patience, Path temporary) {
        return new ModelProcesses(new ModelProcesses.Settings(1L << 30, patience, true, temporary, System::nanoTime),
                new ModelMemory());
    }

    /** The digits in a process that the test starts. */
    static ModelSession loaded(ModelProcess.Starter starter, Path directory) throws IOException, ModelLoadException {
        Path own = Files.createTempDirectory(directory, "");
        Path file = fixture(Files.createDirectory(own.resolve("version")));
        ModelSession session = ModelProcess.start(starter, own.resolve("s"), own,
                new ModelProcess.Terms(1, new TimeLimits(), Duration.ZERO, 1L << 30)).first(0, Optional.empty());
        try {
            session.load(new WantedVersion(DIGITS, V1, file, ModelSchema.UNKNOWN));
            return session;
        } catch (ModelLoadException e) {
            session.close();
            throw e;
        }
    }

    private static List<ProcessHandle> running() {
        return ProcessHandle.current().descendants()
                .filter(child -> child.info().command().filter(name -> name.endsWith("java")).isPresent()).toList();
    }

    @Test
    void a_file_that_is_no_model_is_refused_with_the_reason() throws Exception {
        Path text = Files.writeString(directory.resolve("notes.txt"), "not a model");
        assertThatThrownBy(() -> processes.load(DIGITS, V1, text))
                .isInstanceOfSatisfying(ModelLoadException.class, e -> assertThat(e.lasting()).isTrue())
                .hasMessageContaining("is text, not a model");
    }

    @Test
    void temporary_files_may_lie_under_a_relative_path_and_be_removed_by_the_system() throws Exception {
        Path relative = Files.createDirectories(Path.of("target", "swept"));
        try (var own = processes(Duration.ofSeconds(10), relative)) {
            Trees.delete(relative);
            try (LoadedModel model = own.load(DIGITS, V1, fixture(directory))) {
                assertThat(model.infer(QUESTION)).hasSize(1);
            }
        }
    }

    @Test
    void temporary_files_may_lie_under_a_path_of_few_letters_and_many_bytes() throws Exception {
        assumeThat(System.getProperty("sun.jnu.encoding")).as("what this system calls its files").startsWith("UTF");
        Path near = Files.createTempDirectory(Path.of("/tmp"), "");
        try (var own = processes(Duration.ofSeconds(10), near.resolve("\u044f".repeat(40)));
                LoadedModel model = own.load(DIGITS, V1, fixture(directory))) {
            assertThat(model.infer(QUESTION)).hasSize(1);
        } finally {
            Trees.delete(near);
        }
    }

    @Test
    void files_and_folders_may_have_accents() throws Exception {
        assumeThat(System.getProperty("sun.jnu.encoding")).as("what this system calls its files").startsWith("UTF");
        Path folder = Files.createDirectory(directory.resolve("mod\u00e8les \u00fc"));
        Path file = Files.copy(fixture(directory), folder.resolve("mod\u00e8le.onnx"));
        try (LoadedModel model = processes.load(DIGITS, V1, file)) {
            assertThat(model.infer(QUESTION)).hasSize(1);
        }
    }

    @Test
    void a_version_whose_process_crashed_answers_again_by_itself() throws Exception {
        try (LoadedModel model = processes.load(DIGITS, V1, fixture(directory))) {
            running().forEach(ProcessHandle::destroyForcibly);
            assertThatThrownBy(() -> model.infer(QUESTION)).isInstanceOf(InferenceException.class)
                    .hasMessageContaining("the model's process has ended: signal 9 ended it");
            awaitAnswer(model, QUESTION);
        }
    }

    @Test
    @Tag("long")
    void a_process_is_killed_and_started_again_when_it_has_had_the_whole_time_however_late_a_request_began()
            throws Exception {
        try (var brisk = new ModelProcesses(1L << 30, Duration.ofMillis(200), true, new ModelMemory());
                LoadedModel model = brisk.load(DIGITS, V1, fixture(directory))) {
            for (ProcessHandle child : running()) {
                new ProcessBuilder("kill", "-STOP", "" + child.pid()).start().waitFor();
            }
            assertThatThrownBy(() -> model.infer(QUESTION, Duration.ofMillis(100)))
                    .hasMessageContaining("gave no answer within 5200 ms and was killed");
            awaitAnswer(model, QUESTION);
        }
    }

    @Test
    void an_event_loop_asks_several_questions_at_once_and_a_version_is_freed_when_all_are_answered() throws Exception {
        try (var bed = new VersionBed(processes.load(DIGITS, V1, fixture(directory)))) {
            Queue<OipMessage> answers = bed.askAll(
                    IntStream.rangeClosed(1, 20).mapToObj(rows -> OipMessage.json(OipWriter.request(rows(rows))))
                            .toList());

            assertThat(bed.drained()).isTrue();
            var rows = new ArrayList<Long>();
            for (OipMessage answer : answers) {
                rows.add(OipReader.response(answer, TensorRoom.unlimited()).getFirst().shape()[0]);
            }
            assertThat(rows).containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 20).boxed().toList());
            assertThat(running()).allSatisfy(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofMinutes(1)));
        }
    }

    @Test
    void an_event_loop_asks_no_process_that_hangs_and_learns_why_one_ended() throws Exception {
        try (var model = (NonBlockingModel) processes.load(DIGITS, V1, fixture(directory));
                EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory())) {
            EventLoop loop = loops.next();
            for (ProcessHandle child : running()) {
                new ProcessBuilder("kill", "-STOP", "" + child.pid()).start().waitFor();
            }
            var answers = new LinkedBlockingQueue<ModelLine.Answer>();
            loop.submit(() -> {
                ModelLine line = model.line(loop).orElseThrow();
                for (int i = 0; i < 3; i++) {
                    line.ask(QUESTION, Duration.ofMinutes(1), answers::add);
                }
            }).get();

            assertThat(SOON.until(() -> loop.submit(() -> model.line(loop)).get().isEmpty())).isTrue();

            running().forEach(ProcessHandle::destroyForcibly);
            for (int i = 0; i < 3; i++) {
                ModelLine.Answer answer = answers.poll(1, TimeUnit.MINUTES);
                assertThat(answer).isNotNull();
                assertThatThrownBy(answer::outputs)
                        .hasMessageContaining("the model's process has ended: signal 9 ended it");
            }
        }
    }

    @Test
    void who_waits_behind_a_long_question_is_told_so_and_the_long_one_is_not() throws Exception {
        try (var model = (NonBlockingModel) processes.load(DIGITS, V1, OnnxRuntimeModelsTest.outside("loops"));
                EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory())) {
            EventLoop loop = loops.next();
            var answers = new LinkedBlockingQueue<ModelLine.Answer>();
            loop.submit(() -> {
                ModelLine line = model.line(loop).orElseThrow();
                for (float rounds : new float[]{1e5f, 4}) {
                    line.ask(OnnxRuntimeModelsTest.rounds(rounds), Duration.ofMinutes(1), answers::add);
                }
            }).get();

            long first = answers.take().waited();
            assertThat(answers.take().waited()).isGreaterThan(first);
        }
    }

    @Test
    void an_answer_does_not_wait_for_a_question_behind_it_that_takes_long() throws Exception {
        try (var model = (NonBlockingModel) processes.load(DIGITS, V1, OnnxRuntimeModelsTest.outside("loops"));
                EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory())) {
            EventLoop loop = loops.next();
            var answered = new LinkedBlockingQueue<Long>();
            loop.submit(() -> {
                ModelLine line = model.line(loop).orElseThrow();
                for (float rounds : new float[]{4, 2e9f}) {
                    line.ask(OnnxRuntimeModelsTest.rounds(rounds), Duration.ofSeconds(3),
                            answer -> answered.add(System.nanoTime()));
                }
            }).get();

            long first = answered.take();
            assertThat(Duration.ofNanos(answered.take() - first)).isGreaterThan(Duration.ofSeconds(2));
        }
    }

    /** The process of a model that nobody should have trusted. */
    static final class Liar {
        private Liar() {}

        /** @param arguments the agent's socket, how often to connect, and how long each answer is */
        public static void main(String[] arguments) throws IOException {
            var agent = new ArrayList<ModelChannel>();
            for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
                agent.add(new ModelChannel(SocketChannel.open(UnixDomainSocketAddress.of(arguments[0])), 1 << 20));
            }
            agent.getFirst().read();
            agent.getFirst().send(new ModelMessage(0, TensorBytes.of(ModelSchema.UNKNOWN)));
            agent.getFirst().send(new ModelMessage(0, new byte[0]));
            byte[] tooLong = new byte[Integer.parseInt(arguments[2])];
            for (ModelChannel each : agent) {
                Thread.ofPlatform().start(() -> {
                    try {
                        each.read();
                        each.send(new ModelMessage(0, tooLong));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
        }
    }

    @Test
    void a_process_whose_answer_the_agent_has_no_room_for_is_ended_and_that_is_said() throws Exception {
        ModelProcess.Starter liar = (socket, times) -> java(Liar.class, socket.toString(), "" + times,
                "" + (ModelConnections.LONGEST_ANSWER + 1));
        String why = "it sent a message of " + (ModelConnections.LONGEST_ANSWER + 1) + " bytes; at most";
        try (var byThread = loaded(liar, directory);
                var byLoop = loaded(liar, directory);
                EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory())) {
            assertThatThrownBy(() -> byThread.infer(QUESTION)).hasMessageContaining(why);

            var answers = new LinkedBlockingQueue<ModelLine.Answer>();
            EventLoop loop = loops.next();
            loop.submit(() -> byLoop.line(loop).orElseThrow().ask(QUESTION, Duration.ofMinutes(1), answers::add)).get();
            ModelLine.Answer answer = answers.poll(1, TimeUnit.MINUTES);
            assertThat(answer).isNotNull();
            assertThatThrownBy(answer::outputs).hasMessageContaining(why);
            assertThat(byThread.end()).isCompleted();
            assertThat(byLoop.end()).isCompleted();
        }
    }

    @Test
    void who_asks_for_more_than_the_agent_has_room_for_is_told_so_and_the_process_serves_on() throws Exception {
        ModelProcess.Starter small = (socket, times) -> java(ModelServer.class, socket.toString(), "" + times, "1000",
                "10000");
        try (var model = loaded(small, directory)) {
            assertThatThrownBy(() -> model.infer(rows(1000))).isInstanceOfSatisfying(InferenceException.class,
                    e -> assertThat(e.fault()).isEqualTo(InferenceException.Fault.REQUEST))
                    .hasMessageContaining("at most 1000 can be given; ask for fewer rows at once");
            assertThat(model.infer(QUESTION)).isNotEmpty();
        }
    }

    private static Process java(Class<?> main, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                "--enable-native-access=ALL-UNNAMED", "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).start();
    }

    public static void awaitAnswer(LoadedModel model, InferRequest question) throws Exception {
        SOON.until(() -> catchThrowableOfType(InferenceException.class, () -> model.infer(question)) == null);
        assertThat(model.infer(question)).hasSize(1);
    }

    /** What code in a model could try. */
    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) {
            System.out.println("environment " + System.getenv().keySet());
            System.out.println("key " + (Files.exists(Path.of(arguments[0])) ? "seen" : "hidden"));
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1])),
                        1000);
                System.out.println("network open");
            } catch (IOException e) {
                System.out.println("network closed");
            }
            var taken = new ArrayList<ByteBuffer>();
            try {
                while (taken.size() < 64) {
                    taken.add(ByteBuffer.allocateDirect(16 << 20));
                }
                System.out.println("memory without end");
            } catch (OutOfMemoryError e) {
                System.out.println("memory bounded");
            }
        }
    }

    @Test
    void a_model_sees_no_key_no_environment_and_no_network_and_its_memory_is_bounded() throws Exception {
        Sandbox sandbox = Sandbox.of(512L << 20);
        assumeTrue(sandbox.closed(), "needs bubblewrap and the right to make namespaces");
        Path key = Files.writeString(directory.resolve("region.key"), "secret");
        Path model = Files.createDirectory(directory.resolve("model"));
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Process probe = sandbox.start(List.of(model), Probe.class.getName(),
                    List.of(key.toString(), "" + server.getLocalPort()));
            String said = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Stream.of(said.split("\n"))).containsExactly("environment [LC_ALL, PWD]", "key hidden",
                    "network closed", "memory bounded");
        }
    }

    static final class Whereabouts {
        private Whereabouts() {}

        public static void main(String[] arguments) {
            System.out.print(System.getProperty("user.dir"));
        }
    }

    @Test
    void a_models_process_does_not_need_the_agents_working_directory_which_may_have_been_deleted() throws Exception {
        Process process = Sandbox.of(512L << 20).start(List.of(), Whereabouts.class.getName(), List.of());
        assertThat(process.getInputStream()).hasContent("/");
    }

    /** Leaves a file behind, as native code does that unpacks itself. */
    static final class Littering {
        private Littering() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(Files.createTempFile("left", ""));
        }
    }

    @Test
    void what_a_models_process_left_behind_is_deleted_when_it_has_ended() throws Exception {
        Process process = Sandbox.of(512L << 20).start(List.of(), Littering.class.getName(), List.of());
        Path left = Path.of(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());

        SOON.until(() -> !Files.exists(left));
        assertThat(left).doesNotExist();
    }
}
