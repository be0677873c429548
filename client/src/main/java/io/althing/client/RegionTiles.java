package io.althing.client;

import io.althing.audit.EntryBundle;
import io.althing.audit.HttpTiles;
import io.althing.audit.Tile;
import io.althing.audit.TileSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A region's audit log. A file is missing only if the region's API says so: a proxy whose node has gone may answer 404, too, and a missing file is
 * evidence against the log.
 */
record RegionTiles(TileSource files, ApiClient client, ApiClient.Place place) implements TileSource {
    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;

    @Override
    public Optional<byte[]> checkpoint() throws IOException {
        try {
            Optional<byte[]> checkpoint = confirmed(files.checkpoint(), "checkpoint");
            if (checkpoint.filter(text -> !new String(text, StandardCharsets.UTF_8).contains("\n\n— ")).isPresent()) {
                requireNoMaintenance();
            }
            return checkpoint;
        } catch (HttpTiles.ErrorAnswer e) {
            boolean byNode = e.status() == UNAVAILABLE && e.headers().firstValue("Althing-Region").isPresent();
            return Optional.of((byNode ? checkpointOnceKeyIsRead() : Optional.<byte[]>empty()).orElseThrow(() -> e));
        }
    }

    /** Only the answer's body tells whether the node awaits an identity provider's key, and the client then waits. */
    private Optional<byte[]> checkpointOnceKeyIsRead() {
        try {
            return Optional.of(client.asking(List.of(place)).send(ApiRequest.get("/audit/checkpoint")))
                    .filter(ApiResponse::ok).map(ApiResponse::body);
        } catch (UserError unreachable) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<byte[]> tile(Tile tile) throws IOException {
        return confirmed(files.tile(tile), tile.path());
    }

    @Override
    public Optional<byte[]> bundle(EntryBundle bundle) throws IOException {
        return confirmed(files.bundle(bundle), bundle.path());
    }

    private Optional<byte[]> confirmed(Optional<byte[]> file, String path) throws IOException {
        if (file.isPresent()) {
            return file;
        }
        ApiResponse again = new RateLimit().answer(() -> client.exchange(place, ApiRequest.get("/audit/" + path)));
        if (!again.ok() && again.status() != NOT_FOUND) {
            throw new IOException(place.api() + "/audit/" + path + " answered " + again.status());
        }
        return Optional.of(again).filter(ApiResponse::ok).map(ApiResponse::body);
    }

    /** A checkpoint without a signature stays evidence, unless a proxy is shown to answer in the node's place. */
    private void requireNoMaintenance() throws NoApiException {
        try {
            client.exchange(place, ApiRequest.get("/v1/regions?models=&consistency=local"));
        } catch (IOException e) {
            if (e instanceof NoApiException proxy && proxy.maintenance) {
                throw proxy;
            }
        }
    }
}
