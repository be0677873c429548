package io.althing.cli.artifact;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ArtifactFile;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.RateLimit;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.registry.values.Sha256;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** The registry's files by path. */
final class StoredFiles {
    private static final String FILES = "/v1/files";
    private static final Duration COPYING = Duration.ofMinutes(1);
    /** Bytes a second between regions. */
    private static final long SLOWEST = 1 << 20;

    private StoredFiles() {}

    /** What is listed of a file, also of one that was just stored. */
    record Listed(String path, Sha256 digest, long size) {}

    static String trimmed(String path) {
        return path.replaceAll("/+", "/").replaceAll("^/|/$", "");
    }

    static String address(String path) {
        return FILES + "?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
    }

    /** The file of that path or all files below it, as {@code items}; each has its {@code name} within the path. */
    static JsonNode at(ApiClient client, String given) {
        String path = trimmed(given);
        JsonNode files = Listing.all(client, address(path));
        if (Answers.items(files).findAny().isEmpty() && !path.isEmpty()) {
            throw UserError.notFound("nothing is stored at " + path + "; `althing artifact list` shows what is");
        }
        for (JsonNode file : Answers.items(files).toList()) {
            String whole = Answers.read(Listed.class, file).path();
            ((ObjectNode) file).put("name",
                    trimmed(whole.substring(whole.equals(path) ? whole.lastIndexOf('/') + 1 : path.length())));
        }
        return files;
    }

    /** Stores a file under the path, or a directory's files below it. */
    static JsonNode put(ApiClient client, Path source, String path, Consumer<String> progress) {
        SortedMap<String, Path> files = new TreeMap<>();
        if (Files.isDirectory(source)) {
            RegisteredModel.collect(source, path + "/", files);
        } else {
            files.put(path.endsWith("/") ? path + source.getFileName() : path, source);
        }
        if (files.isEmpty()) {
            throw UserError.usage(source + " has no files, or only hidden ones");
        }
        ArrayNode stored = JsonNodes.mapper().createArrayNode();
        files.forEach((name, local) -> {
            ArtifactFile file = ArtifactFile.of(local);
            ObjectNode body = JsonNodes.object().put("path", trimmed(name)).put("digest", file.digest());
            name(client.only(file.store(client, progress)), body, file, progress);
            stored.add(body.put("size", file.size()));
            if (files.size() > 1) {
                progress.accept("stored " + stored.size() + " of " + files.size() + " files");
            }
        });
        return JsonNodes.object().set("items", stored);
    }

    private static void name(ApiClient holder, JsonNode body, ArtifactFile file, Consumer<String> progress) {
        ApiRequest call = ApiRequest.post(FILES, body).withKey(UUID.randomUUID().toString());
        long end = System.nanoTime() + COPYING.plusSeconds(file.size() / SLOWEST).toNanos();
        var limit = new RateLimit();
        ApiResponse answer = limit.answer(() -> holder.send(call));
        while (!answer.ok() && answer.problem().rule().equals("copying") && System.nanoTime() - end < 0) {
            progress.accept("waiting for other regions to fetch " + file.file().getFileName());
            answer = limit.answer(() -> holder.send(call));
        }
        if (!answer.ok()) {
            holder.need(call);
        }
    }

    static void table(List<Listed> files, PrintWriter out) {
        var table = new TextTable("PATH", "BYTES", "SHA-256");
        files.forEach(file -> table.row(file.path(), file.size(), file.digest()));
        table.print(out, "no stored files");
    }
}
