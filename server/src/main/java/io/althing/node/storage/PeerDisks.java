package io.althing.node.storage;

import io.althing.client.JsonNodes;
import io.althing.registry.values.NodeId;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Asks the other nodes how full their disks are, as the console does. Any thread. */
public final class PeerDisks implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Peers peers;
    private final HttpClient http;

    public PeerDisks(Peers peers) {
        this.peers = peers;
        this.http = peers.client(PATIENCE);
    }

    /** Those that say that they have room; never fails. */
    public CompletableFuture<Set<NodeId>> withRoom() {
        List<CompletableFuture<Optional<NodeId>>> asked = peers.addresses().stream().map(this::ask).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(_ -> asked.stream().flatMap(answer -> answer.join().stream()).collect(Collectors.toSet()));
    }

    private CompletableFuture<Optional<NodeId>> ask(URI node) {
        return http
                .sendAsync(peers.request(node.resolve("/console/node")).timeout(PATIENCE).build(),
                        HttpResponse.BodyHandlers.ofString())
                .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS).thenApply(answer -> ifRoom(answer.body()))
                .exceptionally(_ -> Optional.empty());
    }

    private static Optional<NodeId> ifRoom(String answer) {
        try {
            return Optional.of(JsonNodes.mapper().readTree(answer))
                    .filter(report -> !new DiskRoom(report.path("diskFree").asLong(), report.path("diskSize").asLong())
                            .low())
                    .map(report -> new NodeId(report.path("node").asText()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
