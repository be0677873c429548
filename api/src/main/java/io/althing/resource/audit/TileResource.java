package io.althing.resource.audit;

import io.althing.audit.EntryBundle;
import io.althing.audit.Tile;
import io.althing.audit.TreeReader;
import io.althing.audit.json.MalformedException;
import io.althing.checkpoint.CheckpointService;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.store.AuditReader;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/**
 * The audit log as static files (C2SP tlog-tiles) under {@code /audit/}: the cosigned checkpoint, hash tiles and entry bundles. Tiles
 * and bundles never change, partial ones of any width included, and are never of entries above the commit index.
 */
public final class TileResource implements Resource {
    private static final String PREFIX = "/audit/";
    private static final String FOREVER = "public, max-age=31536000, immutable";

    private static final String BRIEFLY = "public, max-age=1";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Pattern GZIP = Pattern.compile("(?i)\\b(x-)?gzip\\b");
    private static final Pattern NO_GZIP = Pattern.compile("(?i)gzip\\s*;\\s*q=0(\\.0+)?\\s*(,|$)");

    private final CheckpointService checkpoints;
    private final AuditReader audit;

    public TileResource(ApiContext api, CheckpointService checkpoints) {
        this.checkpoints = checkpoints;
        this.audit = api.store().audit();
    }

    @Override
    public void bind(Routes routes) {
        routes.plain(HttpMethod.GET, "/audit/checkpoint", this::checkpoint);
        routes.plain(HttpMethod.GET, "/audit/tile/entries/*", this::bundle);
        routes.plain(HttpMethod.GET, "/audit/tile/*", this::tile);
    }

    private Future<Answer> checkpoint(Call call) {
        return Future.succeededFuture(checkpoints.published()
                .map(note -> Answer.bytes(TEXT, note.bytes()).with("Cache-Control", BRIEFLY)).orElseThrow(
                        () -> Problems.missing("checkpoint yet: this node has none with enough cosignatures")
                                .asException()));
    }

    private Future<Answer> tile(Call call) {
        Tile tile = where(() -> Tile.parse(name(call)));
        return file(call, () -> bytes(tile));
    }

    private Optional<byte[]> bytes(Tile tile) {
        long hashes = tile.level() * Tile.HEIGHT < Long.SIZE ? audit.size() >> (tile.level() * Tile.HEIGHT) : 0;
        try {
            return within(hashes, tile.index(), tile.width())
                    ? Optional.of(new TreeReader(audit).tile(tile))
                    : Optional.empty();
        } catch (NoSuchElementException e) {
            return Optional.empty();
        }
    }

    private Future<Answer> bundle(Call call) {
        EntryBundle bundle = where(() -> EntryBundle.parsePath(name(call)));
        return file(call, () -> bytes(bundle));
    }

    /** All entries at once: a cold store reads the whole bundle for each call. */
    private Optional<byte[]> bytes(EntryBundle bundle) {
        return within(audit.size(), bundle.index(), bundle.width())
                ? Optional.of(audit.unverified(bundle))
                        .filter(entries -> entries.size() == bundle.width()).map(EntryBundle::encode)
                : Optional.empty();
    }

    /** Divides, because the number of the first item may not fit into a long. */
    private static boolean within(long items, long index, int width) {
        return index <= Math.floorDiv(items - width, Tile.FULL);
    }

    private static Future<Answer> file(Call call, Callable<Optional<byte[]>> source) {
        boolean gzip = call.header("Accept-Encoding").filter(TileResource::takesGzip).isPresent();
        return call.fromTiles(() -> source.call().map(bytes -> answer(bytes, gzip))
                .orElseThrow(() -> Problems.missing(name(call) + " yet").asException()));
    }

    private static boolean takesGzip(String encodings) {
        return GZIP.matcher(encodings).find() && !NO_GZIP.matcher(encodings).find();
    }

    /** Hashes do not get smaller, so hash tiles mostly go out as they are. */
    private static Answer answer(byte[] file, boolean gzip) {
        Answer plain = new Answer(200, "application/octet-stream", Buffer.buffer(file),
                Map.of("Cache-Control", FOREVER, "Vary", "Accept-Encoding"));
        byte[] packed = gzip ? gzipped(file) : file;
        return packed.length < file.length
                ? new Answer(200, plain.mediaType(), Buffer.buffer(packed), plain.headers()).with("Content-Encoding",
                        "gzip")
                : plain;
    }

    private static byte[] gzipped(byte[] bytes) {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteArray();
    }

    private static String name(Call call) {
        return call.uriPath().substring(PREFIX.length());
    }

    private static <T> T where(java.util.function.Supplier<T> parse) {
        try {
            return parse.get();
        } catch (MalformedException e) {
            throw Problem.of("not-found", 404, String.valueOf(e.getMessage())).asException();
        }
    }
}
