package io.althing.client;

import io.althing.audit.EntryBundle;
import io.althing.audit.Tile;
import io.althing.audit.TileSource;
import java.io.IOException;
import java.util.Optional;

/**
 * A region's audit log. A file is missing only if the region's API says so: a proxy whose node has gone may answer 404, too, and a missing file is
 * evidence against the log.
 */
record RegionTiles(TileSource files, ApiClient client, ApiClient.Place place) implements TileSource {
    private static final int NOT_FOUND = 404;

    @Override
    public Optional<byte[]> checkpoint() throws IOException {
        return confirmed(files.checkpoint(), "checkpoint");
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
}
