package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ArtifactFile;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.RateLimit;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.files.DurableFiles;
import io.althing.registry.ModelName;
import io.althing.registry.VersionId;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "artifact", mixinStandardHelpOptions = true, description = "List and fetch the files of a version, and store others, such as recorded requests.")
final class ArtifactCommands {
    @Command(description = "List a version's files.")
    int list(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version) {
        return cluster.print(files(cluster.reader(), model, version), ArtifactCommands::table);
    }

    @Command(description = "Fetch a version's files and check them by their digests. Files in DIR are replaced only once all have arrived.")
    int get(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Parameters(paramLabel = "DIR", defaultValue = ".", description = "where to (default: here)") Path directory) {
        ApiClient client = cluster.reader();
        JsonNode files = files(client, model, version);
        fetch(client, files.path("items"), directory);
        return cluster.print(files, (json, out) -> json.path("items")
                .forEach(file -> out.println(directory.resolve(Views.text(file, "name")))));
    }

    @Command(description = "Store a file, such as recorded requests for a policy's validation, and print its SHA-256.")
    int put(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "FILE") Path file) {
        ArtifactFile artifact = ArtifactFile.of(file);
        artifact.send(cluster.client("operator").connectedFirst(), cluster::progress);
        return cluster.print(JsonNodes.object().put("digest", artifact.digest()).put("size", artifact.size()),
                (json, out) -> out.println("sha256:" + artifact.digest()));
    }

    private static JsonNode files(ApiClient client, ModelName model, VersionId version) {
        JsonNode found = client.need(ApiRequest.get("/v1/models/" + model + "/versions/" + version)).json();
        ArrayNode files = JsonNodes.object().putArray("items");
        found.path("artifacts").forEach(files::add);
        return JsonNodes.object().set("items", files);
    }

    /** A file that is fetched beside its place. */
    private record Arriving(Path part, Path to) {}

    /** No file takes its place before all have arrived: a model may load with the weights of another version. */
    private static void fetch(ApiClient client, JsonNode files, Path directory) {
        List<Arriving> all = new ArrayList<>();
        try {
            for (JsonNode file : files) {
                Arriving next = prepare(place(Views.text(file, "name"), directory));
                all.add(next);
                download(client, file, next.part());
            }
            all.forEach(ArtifactCommands::move);
        } finally {
            all.forEach(left -> left.part().toFile().delete());
        }
    }

    private static void download(ApiClient client, JsonNode file, Path into) {
        String digest = Views.text(file, "digest");
        var limit = new RateLimit();
        for (int repeats = 0;; repeats++) {
            try {
                client.fetch("/v1/artifacts/" + digest, into, file.path("size").asLong(),
                        arrived -> ArtifactFile.of(arrived).digest().equals(digest));
                return;
            } catch (UserError e) {
                if (!limit.waits(repeats, List.of(e))) {
                    throw e;
                }
            }
        }
    }

    private static Path place(String name, Path directory) {
        Path home = WholePath.of(directory);
        Path to = home.resolve(name).normalize();
        if (to.equals(home) || !to.startsWith(home)) {
            throw new UserError(ExitCode.REFUSED, "a file of this version is named '" + name
                    + "', which leads out of " + directory + "; nothing was written there");
        }
        return to;
    }

    private static Arriving prepare(Path to) {
        try {
            Files.createDirectories(to.resolveSibling(""));
            Path part = Files.createFile(to.resolveSibling("althing-" + UUID.randomUUID() + ".part"));
            part.toFile().deleteOnExit();
            return new Arriving(part, to);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(to, e), e);
        }
    }

    private static void move(Arriving file) {
        try {
            DurableFiles.inherit(file.to(), file.part());
            Files.move(file.part(), file.to(), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file.to(), e), e);
        }
    }

    private static void table(JsonNode json, PrintWriter out) {
        TextTable table = new TextTable("FILE", "FORMAT", "BYTES", "SHA-256");
        json.path("items").forEach(file -> table.row(Views.text(file, "name"), Views.text(file, "format"),
                Views.text(file, "size"), Views.text(file, "digest")));
        table.print(out, "no files");
    }
}
