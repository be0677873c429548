package io.althing.serving.onnx;

import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.TimeLimits;
import io.althing.serving.runtime.WantedVersion;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The process that runs versions for an agent. It connects to the agent's socket many times, and answers on each connection one question after
 * the other, for any of its versions. A connection gets its thread when it is first used. The process holds no key and ends with its agent. See
 * {@link ModelProcess} for the other side.
 * Its classes ask for a logger only when they log, and build no JSON mapper: starting either takes a sixth of the time until the first answer.
 */
final class ModelServer {
    /** In a question's place: loads a version. Two messages answer it, the schema and a question that the version has answered. */
    static final int LOAD = -1;
    /** In a question's place: frees a version that nobody asks any more. */
    static final int UNLOAD = -2;
    /** Of the answer to a load: the version cannot be served, however often it is tried. */
    static final int NEVER = 1;
    /** Of the answer to a load: the version cannot be served now. */
    static final int NOT_NOW = 2;
    /** Of any answer: the version lacks memory, which another version may have taken. The agent then asks again where that cannot be. */
    static final int CROWDED = 100;
    /** The exit code, which is Java's own for a full heap. */
    static final int NO_MEMORY = 3;

    /** What the reading of a larger one leaves behind is worth giving back. */
    private static final int LARGE_FILE = 1 << 20;

    private final int longest;
    private final OnnxRuntimeModels runtime;
    private final TimeLimits limits = new TimeLimits();
    /** By the agent's numbers. */
    private final Map<Integer, LoadedModel> loaded = new ConcurrentHashMap<>();
    /** Those too that are being loaded. */
    private final Set<Integer> numbers = ConcurrentHashMap.newKeySet();

    private ModelServer(int longest, Duration patience) {
        this.longest = longest;
        this.runtime = new OnnxRuntimeModels(patience, Optional.empty());
    }

    /** @param arguments the agent's socket, how often to connect, how many bytes of an answer the agent takes, and how many milliseconds a caller waits */
    public static void main(String[] arguments) {
        // libraries of other people may print; what they say belongs into the agent's log
        System.setOut(System.err);
        try (Selector unused = Selector.open()) {
            var agent = UnixDomainSocketAddress.of(Path.of(arguments[0]));
            for (int left = Integer.parseInt(arguments[1]); left > 0; left--) {
                SocketChannel.open(agent).configureBlocking(false).register(unused, SelectionKey.OP_READ);
            }
            new ModelServer(Integer.parseInt(arguments[2]), Duration.ofMillis(Long.parseLong(arguments[3])))
                    .serve(unused);
        } catch (IOException | RuntimeException | Error e) {
            end(e);
        }
    }

    /** At once: runs that go on must not meet a runtime that is being taken down. */
    private static void end(Throwable why) {
        if (!(why instanceof EOFException)) {
            System.err.println("a process of models ends: " + why);
        }
        Runtime.getRuntime().halt(why instanceof EOFException ? 0 : 1);
    }

    private void serve(Selector unused) throws IOException {
        while (true) {
            unused.select();
            for (SelectionKey key : unused.selectedKeys()) {
                key.cancel();
                var agent = new ModelChannel((SocketChannel) key.channel().configureBlocking(true), Integer.MAX_VALUE);
                Thread.ofPlatform().start(() -> answerAll(agent));
            }
            unused.selectedKeys().clear();
        }
    }

    private void answerAll(ModelChannel agent) {
        var questions = new Questions(agent, System::nanoTime);
        try {
            while (true) {
                ModelMessage message = questions.next();
                switch (message.word()) {
                    case LOAD -> load(message, agent);
                    case UNLOAD -> unload(message, agent);
                    default -> answer(message, questions, agent);
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            end(e);
        }
    }

    private void load(ModelMessage message, ModelChannel agent) throws IOException {
        int number = TensorBytes.number(message.bytes());
        WantedVersion wanted = TensorBytes.wanted(message.bytes());
        numbers.add(number);
        try {
            LoadedModel model = runtime.load(wanted.model(), wanted.version(), wanted.artifact(), wanted.declared());
            loaded.put(number, model);
            if (Files.size(wanted.artifact()) > LARGE_FILE) {
                NativeHeap.trim();
            }
            agent.write(new ModelMessage(0, TensorBytes.of(model.schema())));
            agent.send(new ModelMessage(0, model.answered().map(question -> TensorBytes.of(number, question))
                    .filter(bytes -> bytes.length <= longest).orElse(new byte[0])));
        } catch (ModelLoadException e) {
            agent.send(failure(e, e.lasting() ? NEVER : NOT_NOW, e.why()));
        }
    }

    private void unload(ModelMessage message, ModelChannel agent) throws IOException {
        int number = TensorBytes.number(message.bytes());
        numbers.remove(number);
        Optional.ofNullable(loaded.remove(number)).ifPresent(LoadedModel::close);
        NativeHeap.trim();
        agent.send(new ModelMessage(0, new byte[0]));
    }

    private ModelMessage failure(Throwable cause, int word, String why) {
        return ModelMessage.text(numbers.size() > 1 && OnnxReason.noMemory(cause) ? CROWDED : word, why);
    }

    /** Answers to questions that came together leave together, but none waits for a question that takes long. */
    private void answer(ModelMessage question, Questions questions, ModelChannel agent) throws IOException {
        boolean more;
        try (var limit = limits.begin(Duration.ZERO, () -> flush(agent))) {
            ModelMessage answer = answer(question);
            more = questions.takeIn();
            agent.write(answer);
        }
        if (!more) {
            agent.flush();
        }
    }

    private static void flush(ModelChannel agent) {
        try {
            agent.flush();
        } catch (IOException e) {
            end(e);
        }
    }

    private ModelMessage answer(ModelMessage question) {
        if (question.word() == 0) {
            return ModelMessage.text(word(Fault.LATE), "the model was busy with other requests");
        }
        long began = System.nanoTime();
        try {
            List<Tensor> answer = Objects.requireNonNull(loaded.get(TensorBytes.number(question.bytes())))
                    .infer(TensorBytes.question(question.bytes()), Duration.ofMillis(question.word()));
            byte[] bytes = TensorBytes.of(answer);
            return bytes.length <= longest
                    ? new ModelMessage(-(int) Math.min(Integer.MAX_VALUE, (System.nanoTime() - began) / 1000), bytes)
                    : ModelMessage.text(word(Fault.REQUEST),
                            "the answer has " + bytes.length + " bytes, and at most " + longest
                                    + " can be given; ask for fewer rows at once, or give the agent a heap of 32 times the answer"
                                    + " (ALTHING_JVM_OPTS=-Xmx2g allows the most, about 64 MB)");
        } catch (InferenceException e) {
            return failure(e, word(e.fault()), e.getMessage());
        } catch (RuntimeException | Error e) {
            return failure(e, word(Fault.MODEL), "the model failed: " + e);
        }
    }

    /** How an answer says whose fault it is that there is none. */
    static int word(Fault fault) {
        return fault.ordinal() + 1;
    }
}
