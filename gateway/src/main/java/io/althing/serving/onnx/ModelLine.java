package io.althing.serving.onnx;

import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.TimeLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event loop's own connection to a process of models. Questions to one version follow each other without waiting for answers, as long as those
 * before them are answered soon. Used by its event loop alone.
 */
public final class ModelLine extends ByteToMessageDecoder {
    /** How long a question may have to wait for those before it, going by how long others took. */
    static final Duration LONGEST_WAIT = Duration.ofMillis(5);

    private static final Logger LOG = LoggerFactory.getLogger(ModelLine.class);
    private static final int MOST = 8;
    /** Bytes of a frame's two numbers. */
    private static final int HEAD = 2 * Integer.BYTES;

    private final ModelProcess process;
    private final EventLoop loop;
    private final Channel channel;
    private final Queue<Asked> asked = new ArrayDeque<>();
    /** The version whose questions it has, or gets next. */
    private Optional<ModelSession> session = Optional.empty();
    private long busySince;
    /** Nanoseconds of the process that no answer accounts for yet. */
    private long unaccounted;
    private boolean flushes;

    /** What came of a question. */
    public interface Answer {
        /** @throws InferenceException if there is no answer; with the fault {@code AWAY} if a thread should ask again */
        List<Tensor> outputs() throws InferenceException;

        /** How many nanoseconds the question waited for others on the same line. */
        default long waited() {
            return 0;
        }
    }

    private record Asked(ModelSession session, long at, TimeLimits.Limit limit, Consumer<Answer> deliver) {}

    private record Answered(ModelSession session, ModelMessage message, long waited) implements Answer {
        @Override
        public List<Tensor> outputs() throws InferenceException {
            return session.outputs(message);
        }
    }

    ModelLine(ModelProcess process, EventLoop loop, SocketChannel socket) {
        this.process = process;
        this.loop = loop;
        this.channel = new NioDomainSocketChannel(socket);
        channel.pipeline().addLast(this);
        var _ = loop.register(channel);
    }

    boolean idle() {
        return asked.isEmpty() && channel.isOpen();
    }

    /** Whether it has questions to that version. */
    boolean asks(ModelSession version) {
        return !asked.isEmpty() && asked.peek().session.equals(version);
    }

    /** Whether one more question to the version that it asks would be answered soon. */
    boolean hasRoom() {
        long longest = LONGEST_WAIT.toNanos();
        return channel.isOpen() && asked.size() < MOST && asked.size() * session.orElseThrow().usualNanos() < longest
                && System.nanoTime() - busySince < longest;
    }

    /** While it is {@link #idle}. */
    ModelLine turnTo(ModelSession version) {
        session = Optional.of(version);
        return this;
    }

    /**
     * Asks the version from which the event loop has just got this line.
     *
     * @param patience how long an answer is of use
     * @param deliver gets the answer, once, in any thread
     */
    public void ask(InferRequest request, Duration patience, Consumer<Answer> deliver) {
        ModelSession version = session.orElseThrow();
        // made before anybody waits: an answer goes to whoever has waited longest
        ModelMessage question = version.question(request, patience);
        ByteBuf bytes = channel.alloc().buffer(HEAD + question.bytes().length).writeInt(question.word())
                .writeInt(question.bytes().length).writeBytes(question.bytes());
        if (!version.enter()) {
            bytes.release();
            deliver.accept(() -> {
                throw version.notHere();
            });
            return;
        }
        long now = System.nanoTime();
        if (asked.isEmpty()) {
            busySince = now;
        }
        asked.add(new Asked(version, now, version.limit(patience), deliver));
        var _ = channel.write(bytes, channel.voidPromise());
        if (!flushes) {
            flushes = true;
            loop.execute(this::flush);
        }
    }

    /** After all that the event loop does now: questions that come together leave together. */
    private void flush() {
        flushes = false;
        channel.flush();
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws IOException {
        try {
            read(in);
        } catch (ModelMessage.Unreadable e) {
            var _ = process.broke(e);
            throw e;
        }
    }

    private void read(ByteBuf in) throws ModelMessage.Unreadable {
        if (in.readableBytes() >= HEAD && in.readableBytes() - HEAD >= ModelMessage
                .length(in.getInt(in.readerIndex() + Integer.BYTES), ModelConnections.LONGEST_ANSWER)) {
            int word = in.readInt();
            byte[] bytes = new byte[in.readInt()];
            in.readBytes(bytes);
            answered(new ModelMessage(word, bytes));
        }
    }

    private void answered(ModelMessage answer) throws ModelMessage.Unreadable {
        Asked question = asked.poll();
        if (question == null) {
            throw new ModelMessage.Unreadable("an answer that nobody asked for");
        }
        long now = System.nanoTime();
        long own = own(answer, now - busySince);
        question.session.heard(answer, now - busySince);
        busySince = now;
        question.limit.close();
        question.session.leave();
        question.deliver.accept(new Answered(question.session, answer, Math.max(0, now - question.at - own)));
    }

    /**
     * How much of the process's time an answer took. Answers that leave together come at one moment, so each says it itself. What none of them
     * says goes to the last one, so that no version can claim to be faster than it is.
     */
    private long own(ModelMessage answer, long busy) {
        unaccounted += busy;
        long own = asked.isEmpty() ? unaccounted : Math.min(unaccounted, answer.took());
        unaccounted -= own;
        return own;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("a connection to a model's process ends", cause);
        var _ = context.close();
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        for (Asked question = asked.poll(); question != null; question = asked.poll()) {
            Asked lost = question;
            lost.limit.close();
            var _ = process.broke(new EOFException()).thenCompose(_ -> lost.session.end()).thenAccept(end -> {
                lost.session.leave();
                lost.deliver.accept(() -> {
                    throw end.failure();
                });
            });
        }
    }
}
