package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ArtifactFile;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.Trouble;
import io.althing.client.UserError;
import io.althing.registry.ModelName;
import io.althing.registry.VersionId;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code althing artifact …}. */
@Command(name = "artifact", mixinStandardHelpOptions = true, description = "List and fetch the files of a version, and store others, such as recorded requests.")
final class ArtifactCommands {
    @Command(description = "List a version's files.")
    int list(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version) {
        return cluster.print(files(cluster.reader(), model, version), ArtifactCommands::table);
    }

    @Command(description = "Fetch a version's files and check them by their digests.")
    int get(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Parameters(paramLabel = "DIR", defaultValue = ".", description = "where to (default: here)") Path directory) {
        ApiClient client = cluster.reader();
        JsonNode files = files(client, model, version);
        files.path("items").forEach(file -> fetch(client, file, directory));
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

    private static void fetch(ApiClient client, JsonNode file, Path directory) {
        Path home = directory.toAbsolutePath().normalize();
        Path to = home.resolve(Views.text(file, "name")).normalize();
        if (to.equals(home) || !to.startsWith(home)) {
            throw new UserError(ExitCode.REFUSED, "a file of this version is named '" + Views.text(file, "name")
                    + "', which leads out of " + directory + "; nothing was written there");
        }
        try {
            Files.createDirectories(to.resolveSibling(""));
            Path part = Files.createFile(to.resolveSibling("althing-" + UUID.randomUUID() + ".part"));
            part.toFile().deleteOnExit();
            try {
                String digest = Views.text(file, "digest");
                client.fetch("/v1/artifacts/" + digest, part, file.path("size").asLong(),
                        arrived -> ArtifactFile.of(arrived).digest().equals(digest));
                Files.move(part, to, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, Trouble.with(to, e), e);
        }
    }

    private static void table(JsonNode json, PrintWriter out) {
        TextTable table = new TextTable("FILE", "FORMAT", "BYTES", "SHA-256");
        json.path("items").forEach(file -> table.row(Views.text(file, "name"), Views.text(file, "format"),
                Views.text(file, "size"), Views.text(file, "digest")));
        table.print(out, "no files");
    }
}
