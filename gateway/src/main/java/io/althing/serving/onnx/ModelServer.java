package io.althing.serving.onnx;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.TimeLimits;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The process that runs one version of a model for an agent. It connects to the agent's socket, several times, and answers on each connection one
 * question after the other. It holds no key and ends with its agent. See {@link ModelProcess} for the other side.
 * Its classes ask for a logger only when they log, and build no JSON mapper: starting either takes a sixth of the time until the first answer.
 */
final class ModelServer {
    /** Of the first answer: the version cannot be served, however often it is tried. */
    static final int NEVER = 1;
    /** Of the first answer: the version cannot be served now. */
    static final int NOT_NOW = 2;

    private final ModelName model;
    private final VersionId version;
    private final LoadedModel loaded;
    private final int longest;
    private final TimeLimits limits = new TimeLimits();

    private ModelServer(ModelName model, VersionId version, LoadedModel loaded, int longest) {
        this.longest = longest;
        this.model = model;
        this.version = version;
        this.loaded = loaded;
    }

    /**
     * @param arguments the names of model and version, the model's file, the agent's socket, how often to connect, how many bytes of an
     *        answer the agent takes, and how many milliseconds a caller waits
     */
    public static void main(String[] arguments) {
        // libraries of other people may print; what they say belongs into the agent's log
        System.setOut(System.err);
        int status = 0;
        try {
            run(new ModelName(arguments[0]), new VersionId(arguments[1]), Path.of(arguments[2]),
                    connected(Path.of(arguments[3]), Integer.parseInt(arguments[4])), Integer.parseInt(arguments[5]),
                    Duration.ofMillis(Long.parseLong(arguments[6])));
        } catch (IOException | RuntimeException e) {
            System.err.println("the process of a model ends: " + e);
            status = 1;
        }
        // at once: runs that go on must not meet a runtime that is being taken down
        Runtime.getRuntime().halt(status);
    }

    private static List<ModelChannel> connected(Path socket, int times) throws IOException {
        List<ModelChannel> all = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            all.add(new ModelChannel(SocketChannel.open(UnixDomainSocketAddress.of(socket)), Integer.MAX_VALUE));
        }
        return all;
    }

    private static void run(ModelName model, VersionId version, Path file, List<ModelChannel> agent, int longest,
            Duration patience) throws IOException {
        ModelChannel first = agent.getFirst();
        ModelSchema declared = TensorBytes.schema(first.read().bytes());
        LoadedModel loaded;
        try {
            loaded = new OnnxRuntimeModels(patience, Optional.empty()).load(model, version, file, declared);
        } catch (ModelLoadException e) {
            first.send(ModelMessage.text(e.lasting() ? NEVER : NOT_NOW, e.why()));
            return;
        }
        var server = new ModelServer(model, version, loaded, longest);
        agent.subList(1, agent.size()).forEach(other -> Thread.ofPlatform().start(() -> server.answerAll(other)));
        first.send(new ModelMessage(0, TensorBytes.of(loaded.schema())));
        first.send(new ModelMessage(0, loaded.answered().map(TensorBytes::of).filter(bytes -> bytes.length <= longest)
                .orElse(new byte[0])));
        server.answerAll(first);
    }

    /** Answers to questions that came together leave together, but none waits for a question that takes long. */
    private void answerAll(ModelChannel agent) {
        var questions = new Questions(agent, System::nanoTime);
        try {
            while (true) {
                ModelMessage question = questions.next();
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
        } catch (EOFException e) {
            Runtime.getRuntime().halt(0);
        } catch (IOException e) {
            System.err.println("the process of " + model + " " + version + " ends: " + e);
            Runtime.getRuntime().halt(1);
        }
    }

    private void flush(ModelChannel agent) {
        try {
            agent.flush();
        } catch (IOException e) {
            System.err.println("an answer of " + model + " " + version + " does not reach the agent: " + e);
            Runtime.getRuntime().halt(1);
        }
    }

    private ModelMessage answer(ModelMessage question) {
        if (question.word() == 0) {
            return ModelMessage.text(word(Fault.LATE), "the model was busy with other requests");
        }
        long began = System.nanoTime();
        try {
            List<Tensor> answer = loaded.infer(TensorBytes.question(question.bytes()),
                    Duration.ofMillis(question.word()));
            byte[] bytes = TensorBytes.of(answer);
            return bytes.length <= longest
                    ? new ModelMessage(-(int) Math.min(Integer.MAX_VALUE, (System.nanoTime() - began) / 1000), bytes)
                    : ModelMessage.text(word(Fault.REQUEST),
                            "the answer has " + bytes.length + " bytes, and at most " + longest
                                    + " can be given; ask for fewer rows at once, or give the agent a heap of 32 times the answer"
                                    + " (ALTHING_JVM_OPTS=-Xmx2g allows the most, about 64 MB)");
        } catch (InferenceException e) {
            return ModelMessage.text(word(e.fault()), e.getMessage());
        } catch (RuntimeException | Error e) {
            return ModelMessage.text(word(Fault.MODEL), "the model failed: " + e);
        }
    }

    /** How an answer says whose fault it is that there is none. */
    static int word(Fault fault) {
        return fault.ordinal() + 1;
    }
}
