package io.althing.client;

import io.althing.audit.EntryBundle;
import io.althing.audit.Tile;
import io.althing.audit.TileSource;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A region's audit log. A file is missing only if the region's API says so: a proxy whose node has gone may answer 404, too, and a missing file is
 * evidence against the log. A rate limit is waited for once the region has given a file, so one that is down delays nothing.
 */
final class RegionTiles implements TileSource {
    private static final int NOT_FOUND = 404;
    /** The failures of {@link io.althing.audit.HttpTiles} tell the status in words only, and no headers. */
    private static final Pattern MAYBE_LIMITED = Pattern.compile(" answered (429|503)$");

    private final TileSource files;
    private final ApiClient client;
    private final ApiClient.Place place;
    private final RateLimit limit = new RateLimit();
    private volatile boolean hasGiven;

    private interface FileRead {
        Optional<byte[]> run() throws IOException;
    }

    RegionTiles(TileSource files, ApiClient client, ApiClient.Place place) {
        this.files = files;
        this.client = client;
        this.place = place;
    }

    @Override
    public Optional<byte[]> checkpoint() throws IOException {
        return confirmed(files::checkpoint, "checkpoint");
    }

    @Override
    public Optional<byte[]> tile(Tile tile) throws IOException {
        return confirmed(() -> files.tile(tile), tile.path());
    }

    @Override
    public Optional<byte[]> bundle(EntryBundle bundle) throws IOException {
        return confirmed(() -> files.bundle(bundle), bundle.path());
    }

    private Optional<byte[]> confirmed(FileRead read, String path) throws IOException {
        try {
            Optional<byte[]> file = read.run();
            if (file.isPresent()) {
                hasGiven = true;
                return file;
            }
        } catch (IOException e) {
            if (!hasGiven || !MAYBE_LIMITED.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
        }
        ApiResponse again = limit.answer(() -> client.exchange(place, ApiRequest.get("/audit/" + path)));
        if (!again.ok() && again.status() != NOT_FOUND) {
            throw new IOException(place.api() + "/audit/" + path + " answered " + again.status());
        }
        return Optional.of(again).filter(ApiResponse::ok).map(ApiResponse::body);
    }
}
