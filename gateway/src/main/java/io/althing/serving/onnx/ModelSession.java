package io.althing.serving.onnx;

import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.TimeLimits;
import io.althing.serving.runtime.VersionFiles;
import io.althing.serving.runtime.WantedVersion;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A version in one process. A question that fails with {@link Fault#AWAY} says nothing of the version, and is to be asked again. When it is
 * closed, it still answers the questions that it has.
 */
final class ModelSession implements NonBlockingModel {
    static final Duration LOADING = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(ModelSession.class);
    private static final int CLOSED = Integer.MIN_VALUE / 2;
    /** Longer answers would hold up an event loop while they are read. */
    private static final int LONG_ANSWER = 1 << 16;

    private final ModelProcess process;
    private final int number;
    private final long bytes;
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicLong usualNanos = new AtomicLong();
    private final CompletableFuture<End> end = new CompletableFuture<>();
    private final CompletableFuture<Void> freed = new CompletableFuture<>();
    private volatile ModelSchema schema = ModelSchema.UNKNOWN;
    private volatile Optional<InferRequest> answered = Optional.empty();
    private volatile long busySince;
    private volatile boolean longAnswers;
    private volatile boolean hangs;

    /** A version's part in the end of its process. */
    enum Blame {
        INNOCENT,
        /** It had a question, in a process with other versions. */
        SUSPECT,
        /** It was alone. */
        CULPRIT
    }

    /** @param why a clause */
    record End(String why, Blame blame) {
        InferenceException failure() {
            return new InferenceException(blame == Blame.CULPRIT ? Fault.MODEL : Fault.AWAY,
                    "the model's process has ended: " + why);
        }
    }

    private interface Exchange<T> {
        T on(ModelChannel channel) throws IOException;
    }

    /** @param bytes how much memory it is expected to take */
    ModelSession(ModelProcess process, int number, long bytes) {
        this.process = process;
        this.number = number;
        this.bytes = bytes;
    }

    /** Shows the process the version's files until it has loaded and tried them. */
    void load(WantedVersion wanted) throws ModelLoadException {
        Path shown = process.files().resolve(VersionFiles.TOGETHER).resolve("" + number);
        try {
            byte[] order = TensorBytes.of(number, new WantedVersion(wanted.model(), wanted.version(),
                    VersionFiles.linkAll(wanted.artifact(), shown), wanted.declared()));
            ModelMessage answer = counted(() -> insist(channel -> loaded(channel, order), LOADING));
            leaveIfCrowded(answer);
            if (answer.word() != 0) {
                throw answer.word() == ModelServer.NEVER
                        ? new ModelLoadException(wanted.model(), wanted.version(), answer.text())
                        : ModelLoadException.forNow(wanted.model(), wanted.version(), answer.text(), null);
            }
            process.measure();
        } catch (IOException | InferenceException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(),
                    ended().map(its -> "its process does not run: " + its.why())
                            .orElse("its files cannot be handed to a process: " + e.getMessage()),
                    e);
        } finally {
            VersionFiles.clear(shown).ifPresent(e -> LOG.warn("{} cannot be deleted: {}", shown, e.toString()));
        }
    }

    private ModelMessage loaded(ModelChannel channel, byte[] order) throws IOException {
        channel.send(new ModelMessage(ModelServer.LOAD, order));
        ModelMessage answer = channel.read();
        if (answer.word() == 0) {
            schema = TensorBytes.schema(answer.bytes());
            byte[] question = channel.read().bytes();
            try {
                answered = question.length == 0 ? Optional.empty() : Optional.of(TensorBytes.question(question));
            } catch (InferenceException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return answer;
    }

    @Override
    public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
        ModelMessage question = question(request, patience);
        return outputs(counted(() -> attempt(channel -> {
            channel.send(question);
            return channel.read();
        }, patience).orElseThrow(() -> new InferenceException(Fault.AWAY, "the model's process has no room"))));
    }

    private interface Asking {
        ModelMessage ask() throws InferenceException;
    }

    private ModelMessage counted(Asking asking) throws InferenceException {
        if (!enter()) {
            throw notHere();
        }
        try {
            return asking.ask();
        } finally {
            leave();
        }
    }

    /** Waits for a connection as long as it takes. */
    private <T> T insist(Exchange<T> exchange, Duration patience) throws InferenceException {
        Optional<T> result = Optional.empty();
        while (result.isEmpty()) {
            result = attempt(exchange, patience);
        }
        return result.get();
    }

    /** Empty if no connection is free. */
    private <T> Optional<T> attempt(Exchange<T> exchange, Duration patience) throws InferenceException {
        Optional<ModelChannel> channel = Optional.empty();
        try (var limit = limit(patience)) {
            channel = process.connections().take();
            return channel.isEmpty() ? Optional.empty() : Optional.of(exchange.on(channel.get()));
        } catch (IOException e) {
            // one that has left its process is told of no end
            throw process.broke(e).thenCompose(why -> asked.get() == CLOSED
                    ? CompletableFuture.completedFuture(new End(why, Blame.INNOCENT))
                    : end).join().failure();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InferenceException(Fault.MODEL, "interrupted while waiting for the model", e);
        } finally {
            channel.ifPresent(process.connections()::back);
        }
    }

    @Override
    public Optional<ModelLine> line(EventLoop loop) {
        return longAnswers ? Optional.empty() : process.connections().line(loop, this);
    }

    /** Whether it takes a question, after which {@link #leave} is due. */
    boolean enter() {
        int before = end.isDone() ? -1 : asked.getAndUpdate(count -> count < 0 ? count : count + 1);
        if (before == 0) {
            busySince = System.nanoTime();
        }
        return before >= 0;
    }

    /** Why it did not take a question. */
    InferenceException notHere() {
        return ended().orElseGet(() -> new End("the version has moved", Blame.INNOCENT)).failure();
    }

    void leave() {
        if (asked.decrementAndGet() == CLOSED) {
            free();
        }
    }

    ModelMessage question(InferRequest request, Duration patience) {
        return new ModelMessage(Math.toIntExact(Math.max(1, patience.toMillis())), TensorBytes.of(number, request));
    }

    TimeLimits.Limit limit(Duration patience) {
        return process.limit(this, patience);
    }

    /** How long its answers keep an event loop's line, about. */
    long usualNanos() {
        return usualNanos.getOpaque();
    }

    /** An event loop has read an answer that took so long. If two do so at once, one may be missed. */
    void heard(ModelMessage answer, long nanos) {
        usualNanos.setOpaque(usualNanos() + (nanos - usualNanos()) / 8);
        if (answer.bytes().length > LONG_ANSWER) {
            longAnswers = true;
        }
    }

    private void leaveIfCrowded(ModelMessage answer) throws InferenceException {
        if (answer.word() == ModelServer.CROWDED && !process.kept()) {
            ended("it lacked memory there", Blame.SUSPECT);
            close();
            throw notHere();
        }
    }

    /** A process cannot excuse a version that has it to itself. */
    List<Tensor> outputs(ModelMessage answer) throws InferenceException {
        if (answer.word() <= 0) {
            return TensorBytes.tensors(answer.bytes());
        }
        leaveIfCrowded(answer);
        throw new InferenceException(Stream.of(Fault.REQUEST, Fault.LATE)
                .filter(fault -> ModelServer.word(fault) == answer.word()).findFirst().orElse(Fault.MODEL),
                answer.text());
    }

    @Override
    public ModelSchema schema() {
        return schema;
    }

    @Override
    public Optional<InferRequest> answered() {
        return answered;
    }

    /** Forgets the question that it has answered, which may be a large picture. */
    void forget() {
        answered = Optional.empty();
    }

    ModelProcess process() {
        return process;
    }

    long bytes() {
        return bytes;
    }

    /** Whether it has a question. */
    boolean busy() {
        int count = asked.get();
        return count != 0 && count != CLOSED;
    }

    long busySince() {
        return busySince;
    }

    /** A question is long overdue. */
    void hangs() {
        hangs = true;
    }

    /** Whether it is among the first that hung: when the whole process stalls, all do. */
    boolean hung() {
        return hangs && process.suspects().contains(this);
    }

    /** Whether it is closed, and only kept by a question that does not end. */
    boolean abandoned() {
        return hangs && asked.get() < 0;
    }

    void ended(String why, Blame blame) {
        end.complete(new End(why, blame));
    }

    /** Completed if its process ends before it is freed. */
    CompletableFuture<End> end() {
        return end;
    }

    Optional<End> ended() {
        return Optional.ofNullable(end.getNow(null));
    }

    /** Completed when it is closed and its memory is free. */
    CompletableFuture<Void> freed() {
        return freed;
    }

    @Override
    public void close() {
        if (asked.getAndUpdate(count -> count < 0 ? count : count + CLOSED) == 0) {
            free();
        } else {
            process.left();
        }
    }

    private void free() {
        if (!process.remove(this)) {
            freed.complete(null);
            return;
        }
        Thread.ofVirtual().name("model-unload").start(() -> {
            try {
                insist(channel -> {
                    channel.send(new ModelMessage(ModelServer.UNLOAD, TensorBytes.of(number)));
                    return channel.read();
                }, LOADING);
                process.measure();
            } catch (InferenceException e) {
                LOG.debug("a process has ended while a version left it", e);
            } finally {
                freed.complete(null);
            }
        });
    }
}
