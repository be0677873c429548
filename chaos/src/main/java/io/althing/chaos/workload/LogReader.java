package io.althing.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.audit.EntryBundle;
import io.althing.audit.TileSource;
import io.althing.chaos.history.Line;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads a node's audit log as static files. */
public final class LogReader {
    private static final int BUNDLE = 256;

    private LogReader() {}

    /** The entries from an index up to a size, as a history tells of them. */
    public static List<Line.Entry> read(TileSource log, long from, long size) throws IOException {
        List<Line.Entry> entries = new ArrayList<>();
        for (long at = from - from % BUNDLE; at < size; at += BUNDLE) {
            var bundle = new EntryBundle(at / BUNDLE, (int) Math.min(BUNDLE, size - at));
            List<byte[]> read = bundle.entries(
                    log.bundle(bundle).orElseThrow(() -> new IOException("the audit log has no " + bundle.path())));
            for (int i = (int) Math.max(0, from - at); i < read.size(); i++) {
                entries.add(entry(at + i, read.get(i)));
            }
        }
        return entries;
    }

    /**
     * An entry as a history tells of it.
     *
     * @param bytes as they are in the log
     */
    public static Line.Entry entry(long auditIndex, byte[] bytes) throws IOException {
        JsonNode entry = JsonNodes.mapper().readTree(bytes);
        JsonNode events = entry.path("events");
        JsonNode first = events.path(0);
        String key = switch (first.path("type").asText()) {
            case "tag-set" -> first.path("key").asText();
            case "alias-moved" -> first.path("alias").asText();
            default -> "";
        };
        String value = first.has("version") && first.has("alias")
                ? first.path("version").asText()
                : first.path("value").asText();
        List<String> digests = new ArrayList<>();
        events.forEach(event -> digests.add(StreamObserver.digest(event.toString())));
        return new Line.Entry(auditIndex, entry.path("index").asLong(), entry.path("requestId").asText(), key, value,
                digests);
    }
}
