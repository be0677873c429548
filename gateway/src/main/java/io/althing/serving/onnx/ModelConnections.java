package io.althing.serving.onnx;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;

/**
 * The connections to one process, half for threads and half for event loops. Each has the questions of one version at a time, so none waits for
 * another version. One that has been used is taken before a new one, which costs the process a thread. Safe for use by several threads.
 */
final class ModelConnections {
    /** Several may come at once, each takes its length a few times while it is read, and a hostile process may send nothing else. */
    static final int LONGEST_ANSWER = Math.clamp(Runtime.getRuntime().maxMemory() / 32, 1 << 20, 64 << 20);

    private final ModelProcess process;
    /** All that are for threads, whether used or not. */
    private final List<SocketChannel> ofThreads = new ArrayList<>();
    private final Queue<SocketChannel> forThreads = new ConcurrentLinkedQueue<>();
    private final Queue<SocketChannel> forLoops = new ConcurrentLinkedQueue<>();
    private final BlockingDeque<ModelChannel> free = new LinkedBlockingDeque<>();
    /** Each list belongs to its event loop. */
    private final Map<EventLoop, List<ModelLine>> lines = new ConcurrentHashMap<>();

    ModelConnections(ModelProcess process) {
        this.process = process;
    }

    /** Waits for twice so many, before anybody asks. */
    void accept(ServerSocketChannel door, int ofEachKind) throws IOException {
        for (int i = 0; i < ofEachKind; i++) {
            ofThreads.add(door.accept());
            forThreads.add(ofThreads.getLast());
            forLoops.add(door.accept());
        }
    }

    /** One for a thread, to be given {@link #back}; empty if all stay taken for a few milliseconds. */
    Optional<ModelChannel> take() throws InterruptedException {
        if (Thread.interrupted()) {
            // it would close the connection, which ends the process
            throw new InterruptedException();
        }
        Optional<ModelChannel> now = Optional.ofNullable(free.pollFirst()).or(
                () -> Optional.ofNullable(forThreads.poll()).map(socket -> new ModelChannel(socket, LONGEST_ANSWER)));
        return now.isPresent()
                ? now
                : Optional.ofNullable(free.pollFirst(ModelLine.LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Also a broken one, so that the next caller learns of it at once. */
    void back(ModelChannel channel) {
        free.addFirst(channel);
    }

    /** The line on which the loop has the version's questions, or else an idle one; empty if a question had to wait. On that loop. */
    Optional<ModelLine> line(EventLoop loop, ModelSession session) {
        List<ModelLine> own = lines.computeIfAbsent(loop, _ -> new ArrayList<>());
        Optional<ModelLine> idle = Optional.empty();
        for (ModelLine line : own) {
            if (line.asks(session)) {
                return line.hasRoom() ? Optional.of(line) : Optional.empty();
            }
            idle = idle.isEmpty() && line.idle() ? Optional.of(line) : idle;
        }
        return idle.or(() -> Optional.ofNullable(forLoops.poll()).map(socket -> {
            own.add(new ModelLine(process, loop, socket));
            return own.getLast();
        })).map(line -> line.turnTo(session));
    }

    /** A line closes its own connection when the other side has ended. */
    void close() {
        ofThreads.forEach(ModelConnections::close);
        for (SocketChannel socket = forLoops.poll(); socket != null; socket = forLoops.poll()) {
            close(socket);
        }
    }

    static void close(Channel socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
