package io.althing.agent.link;

import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which node an agent uses: its own whenever that has a quorum, otherwise another that has one, otherwise any that answers. Nodes are tried one
 * after the other without giving up the slow ones, as in Happy Eyeballs (RFC 8305). Any thread.
 */
final class NodeChoice implements AutoCloseable {
    /** A node that takes longer may be gone. */
    static final Duration SLOW = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(NodeChoice.class);
    private static final Duration APART = Duration.ofMillis(500);
    private static final Duration WHILE_AWAY = Duration.ofSeconds(2);
    /** The own node names members that have come or gone. */
    private static final Duration AT_HOME = Duration.ofMinutes(1);

    enum Health {
        QUORUM, NO_QUORUM, DOWN
    }

    private final KnownNodes nodes;
    private final Function<URI, CompletableFuture<Health>> probe;
    private final Runnable moved;
    private final Semaphore doubts = new Semaphore(0);
    private final Thread thread;
    private volatile URI current;

    /**
     * @param probe always completes normally
     * @param moved called after each change
     */
    NodeChoice(KnownNodes nodes, Function<URI, CompletableFuture<Health>> probe, Runnable moved) {
        this.nodes = nodes;
        this.probe = probe;
        this.moved = moved;
        this.current = nodes.own();
        this.thread = Thread.ofPlatform().daemon().name("node-choice").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    URI current() {
        return current;
    }

    /** A request failed, or is slow. */
    void doubt() {
        doubts.release();
    }

    private void run() {
        try {
            while (true) {
                doubts.drainPermits();
                Optional<URI> quorate = choose();
                Thread.sleep(APART);
                var _ = doubts.tryAcquire((quorate.equals(Optional.of(nodes.own())) ? AT_HOME : WHILE_AWAY).toMillis(),
                        TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException _) {
            LOG.debug("the link is closed");
        } catch (ExecutionException e) {
            throw new IllegalStateException("a probe failed against its contract", e);
        }
    }

    /** Moves to the best node; answers with it if it has a quorum. */
    private Optional<URI> choose() throws InterruptedException, ExecutionException {
        List<URI> all = nodes.all();
        List<URI> order = Stream.concat(Stream.of(nodes.own(), current).filter(all::contains), all.stream()).distinct()
                .toList();
        var first = new CompletableFuture<URI>();
        Map<URI, CompletableFuture<Health>> asked = new LinkedHashMap<>();
        for (URI node : order) {
            if (!first.isDone()) {
                CompletableFuture<Health> answer = probe.apply(node).whenComplete((health, _) -> {
                    if (health == Health.QUORUM) {
                        first.complete(node);
                    }
                });
                asked.put(node, answer);
                CompletableFuture.anyOf(first, answer).completeOnTimeout(node, SLOW.toMillis(), TimeUnit.MILLISECONDS)
                        .get();
            }
        }
        CompletableFuture.anyOf(first, CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))).get();
        Optional<URI> quorate = Optional.of(first).filter(CompletableFuture::isDone).map(CompletableFuture::join);
        quorate.or(() -> asked.entrySet().stream().filter(node -> node.getValue().join() == Health.NO_QUORUM)
                .map(Map.Entry::getKey).findFirst()).filter(best -> !best.equals(current)).ifPresent(this::move);
        return quorate;
    }

    private void move(URI node) {
        if (node.equals(nodes.own())) {
            LOG.info("this agent uses its own node again");
        } else {
            LOG.warn("this agent's node at {} is down, slow or without a quorum; it uses the node at {} meanwhile",
                    nodes.own(), node);
        }
        current = node;
        moved.run();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
