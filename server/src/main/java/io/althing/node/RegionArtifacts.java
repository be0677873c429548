package io.althing.node;

import io.althing.registry.values.Sha256;
import io.althing.serving.gateway.ArtifactSource;
import io.althing.web.Http;
import io.althing.web.Peers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.function.Supplier;

/** Artifacts from the node that the agent uses. */
final class RegionArtifacts implements ArtifactSource {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int OK = 200;

    private static final Duration CONNECTING = Duration.ofSeconds(5);
    private final HttpClient http;
    private final Supplier<Peers> current;

    RegionArtifacts(Supplier<Peers> current) {
        this.current = current;
        this.http = current.get().client(CONNECTING);
    }

    @Override
    public InputStream open(Sha256 digest) throws IOException {
        Peers node = current.get();
        URI address = node.addresses().getFirst().resolve("/v1/artifacts/" + digest);
        try {
            HttpResponse<InputStream> answer = Http.send(http, node.request(address).timeout(PATIENCE).build(),
                    BodyHandlers.ofInputStream());
            if (answer.statusCode() != OK) {
                answer.body().close();
                throw new IOException(address + " answered HTTP " + answer.statusCode());
            }
            return answer.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while fetching " + address, e);
        }
    }
}
