package io.althing.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.JsonNodes;
import io.althing.files.DurableFiles;
import io.althing.registry.values.Sha256;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The revoked tokens that an agent has heard of, for its two ports. It keeps them on disk, since it may start without a node. */
final class GatewayRevocations implements Predicate<String>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayRevocations.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final Path file;
    private final Peers nodes;
    private final Set<String> digests = ConcurrentHashMap.newKeySet();
    private final Thread thread = Thread.ofVirtual().name("revoked-tokens").unstarted(this::follow);
    private int saved;

    GatewayRevocations(Path file, Peers nodes) throws IOException {
        this.file = file;
        this.nodes = nodes;
        if (Files.exists(file)) {
            digests.addAll(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
        }
        this.saved = digests.size();
    }

    GatewayRevocations start() {
        thread.start();
        return this;
    }

    /** Whether the token is revoked. */
    @Override
    public boolean test(String token) {
        return !digests.isEmpty() && digests.contains(Sha256.of(token).value());
    }

    private void follow() {
        HttpClient http = nodes.client(EVERY);
        try {
            while (true) {
                ask(http);
                Thread.sleep(EVERY);
            }
        } catch (InterruptedException closed) {
            http.shutdownNow();
        }
    }

    /** Asks the first node that answers. */
    void ask(HttpClient http) throws InterruptedException {
        for (URI node : nodes.addresses()) {
            try {
                read(http, node);
                if (digests.size() > saved) {
                    DurableFiles.replace(file,
                            (String.join("\n", digests) + "\n").getBytes(StandardCharsets.ISO_8859_1));
                    saved = digests.size();
                }
                return;
            } catch (IOException | IllegalArgumentException e) {
                LOG.debug("the revoked tokens of {} were not read or not kept: {}", node, e.toString());
            }
        }
    }

    private void read(HttpClient http, URI node) throws IOException, InterruptedException {
        String page = "";
        do {
            HttpResponse<byte[]> answer = http.send(nodes
                    .request(node.resolve(
                            "/v1/revoked-tokens?consistency=local" + (page.isEmpty() ? "" : "&pageToken=" + page)))
                    .timeout(EVERY).build(), HttpResponse.BodyHandlers.ofByteArray());
            if (answer.statusCode() != 200) {
                throw new IOException("the answer is " + answer.statusCode());
            }
            JsonNode list = JsonNodes.mapper().readTree(answer.body());
            list.path("items").forEach(token -> digests.add(token.path("sha256").asText()));
            page = list.path("nextPageToken").asText("");
        } while (!page.isEmpty());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
