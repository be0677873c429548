package io.althing.chaos.fuzz;

import io.althing.audit.EntryBundle;
import io.althing.audit.HttpTiles;
import io.althing.chaos.promise.Promise;
import io.althing.chaos.promise.Watch;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.Codecs;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Sha256;
import io.althing.store.AuditReplay;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a region's audit log from its beginning, builds the state anew, and holds every promise against it after each entry. */
final class ToldByTheLog {
    private static final int BUNDLE = 256;

    private final URI api;
    private final HttpClient client;
    private final Peers node;
    private final Codecs codecs = Codecs.create();
    private final Map<String, String> broken = new HashMap<>();
    private final Map<String, String> ofEntry = new HashMap<>();
    private final Watch watch = new Watch(Promise.always(), (promise, what) -> ofEntry
            .putIfAbsent(new FuzzFinding(promise, what, 0, List.of()).kind(), promise + ": " + what));

    ToldByTheLog(Peers node, HttpClient client) {
        this.node = node;
        this.api = node.addresses().getFirst();
        this.client = client;
    }

    /** The first find of each kind in so many entries. */
    List<String> broken(long entries) throws IOException {
        var tiles = new HttpTiles(client, api.resolve("/audit/"), () -> node.token().map(SharedSecret::shown));
        var replay = new AuditReplay(codecs, this::blob);
        for (long at = 0; at < entries; at += BUNDLE) {
            var bundle = new EntryBundle(at / BUNDLE, (int) Math.min(BUNDLE, entries - at));
            byte[] bytes = tiles.bundle(bundle).orElseThrow(() -> new IOException(api + " has no " + bundle.path()));
            for (byte[] entry : bundle.entries(bytes)) {
                replay.take(entry);
                judge(codecs.entries().read(entry), replay);
            }
        }
        return new ArrayList<>(broken.values());
    }

    private void judge(AuditEntryCodec.Entry entry, AuditReplay replay) {
        watch.sees(entry, replay.state());
        ofEntry.forEach((kind, what) -> broken.putIfAbsent(kind, what + " (entry with index " + entry.at().index()
                + ", " + entry.action() + " by " + entry.actor().id() + ")"));
        ofEntry.clear();
    }

    private Optional<Blob> blob(Sha256 digest) {
        try {
            HttpResponse<byte[]> answer = client.send(
                    node.request(api.resolve("/v1/blobs/" + digest)).build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            return answer.statusCode() == 200 ? Optional.of(Blob.of(answer.body())) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
