package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.web.Peers;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Sends each request to the node of the {@link NodeChoice}. A read that is on its way when the node changes is sent to the new one, too. Any thread. */
final class Failover implements AutoCloseable {
    private static final NodeClient.Request PEERS = NodeClient.Request.get("/v1/cluster/peers");

    private final KnownNodes nodes;
    private final RecordJson json;
    private final NodeClient client;
    private final NodeChoice choice;
    private final Set<Runnable> afterMove = ConcurrentHashMap.newKeySet();

    Failover(KnownNodes nodes, Duration deadline, RecordJson json) {
        this.nodes = nodes;
        this.json = json;
        this.client = new NodeClient(nodes.access(nodes.own()).tls(), deadline);
        this.choice = new NodeChoice(nodes, this::probe, () -> afterMove.forEach(Runnable::run));
        choice.start();
    }

    /** The node that is used now, and what it is shown. */
    Peers node() {
        return nodes.access(choice.current());
    }

    void onMove(Runnable moved) {
        afterMove.add(moved);
    }

    /** The node may be gone. */
    void doubt() {
        choice.doubt();
    }

    /** @param read runs on the request's thread */
    <T> CompletableFuture<T> send(NodeClient.Request request, Function<NodeClient.Response, T> read) {
        var answer = new CompletableFuture<T>();
        Runnable attempt = () -> attempt(request, read, answer);
        if (request.body().isEmpty()) {
            afterMove.add(attempt);
            var _ = answer.whenComplete((_, _) -> afterMove.remove(attempt));
        }
        attempt.run();
        var _ = answer.thenApply(_ -> true).completeOnTimeout(false, NodeChoice.SLOW.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((soon, failure) -> {
                    if (failure != null || !soon) {
                        choice.doubt();
                    }
                });
        return answer;
    }

    private <T> void attempt(NodeClient.Request request, Function<NodeClient.Response, T> read,
            CompletableFuture<T> answer) {
        var _ = client.send(node(), request, response -> {
            if (response.status() >= 500) {
                choice.doubt();
            }
            return read.apply(response);
        }).whenComplete((value, failure) -> {
            var _ = failure == null ? answer.complete(value) : answer.completeExceptionally(failure);
        });
    }

    private CompletableFuture<NodeChoice.Health> probe(URI node) {
        return client.send(nodes.access(node), PEERS, response -> health(node, response))
                .exceptionally(_ -> NodeChoice.Health.DOWN);
    }

    /** An agent that its own node refuses stays there: its token may have been withdrawn on purpose. */
    private NodeChoice.Health health(URI node, NodeClient.Response response) {
        if (response.status() >= 500) {
            return HttpAnswers.byNode(response) ? NodeChoice.Health.NO_QUORUM : NodeChoice.Health.DOWN;
        }
        boolean own = node.equals(nodes.own());
        if (response.status() == 200) {
            var told = json.read(KnownNodes.Peering.class, response.body(), RecordJson.Reading.TOLERANT);
            if (own) {
                nodes.learn(told);
            }
        }
        return own || response.status() == 200 ? NodeChoice.Health.QUORUM : NodeChoice.Health.DOWN;
    }

    @Override
    public void close() {
        choice.close();
        client.close();
    }
}
