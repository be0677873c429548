package io.althing.cli.artifact;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.artifacts.ArtifactSweep;
import io.althing.artifacts.Usage;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ArtifactFile;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "artifact", mixinStandardHelpOptions = true, addMethodSubcommands = false, description = "Store, list, fetch and delete files, and show their size in each region.")
public final class ArtifactCommands {
    @Command(description = "List a version's files, or the stored files.")
    int list(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL", arity = "0..1") Optional<ModelName> model,
            @Parameters(paramLabel = "VERSION", arity = "0..1") Optional<VersionId> version,
            @Option(names = "--path", paramLabel = "PATH", description = "only this stored file or folder") Optional<String> path) {
        return model.isEmpty()
                ? cluster.printItems(StoredFiles.at(cluster.reader(), path.orElse("")), StoredFiles.Listed.class,
                        StoredFiles::table)
                : cluster.printItems(files(cluster.reader(), model, version, path), Artifact.class,
                        ArtifactCommands::table);
    }

    @Command(description = "Fetch a version's files, or stored files, and check them by their digests. Files in DIR are replaced only once all have arrived."
            + " A large file resumes where it stopped.")
    int get(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL", arity = "0..1") Optional<ModelName> model,
            @Parameters(paramLabel = "VERSION", arity = "0..1") Optional<VersionId> version,
            @Parameters(paramLabel = "DIR", arity = "0..1", description = "the destination (default: the working directory)") Optional<Path> dir,
            @Option(names = "--path", paramLabel = "PATH", description = "a stored file or folder, in place of MODEL and VERSION") Optional<String> path,
            @Option(names = "--to", paramLabel = "DIR", description = "the destination, with --path (default: the working directory)") Optional<Path> to) {
        if (dir.isPresent() && to.isPresent()) {
            throw UserError.usage("give DIR or --to, not both");
        }
        Path directory = dir.or(() -> to).orElse(Path.of("."));
        ApiClient client = cluster.reader();
        JsonNode files = files(client, model, version, path);
        List<ArrivingFile.Wanted> wanted = Answers.items(ArrivingFile.Wanted.class, files);
        ArrivingFile.fetch(client, wanted, directory, cluster::progress);
        return cluster.print(files, (_, out) -> wanted.forEach(file -> out.println(directory.resolve(file.name()))));
    }

    @Command(description = "Store a file, such as recorded requests for a policy's validation, and print its SHA-256. A large file resumes where it stopped.")
    int put(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "FILE", description = "with --path also a directory, whose hidden files are left out") Path file,
            @Option(names = "--path", paramLabel = "PATH", description = "keep it under this path in every region; without one, it is deleted after a day unless a version or policy names it") Optional<String> path) {
        if (path.isPresent()) {
            return cluster.printItems(
                    StoredFiles.put(cluster.client("operator").connectedFirst(), file, path.get(), cluster::progress),
                    StoredFiles.Listed.class,
                    StoredFiles::table);
        }
        if (Files.isDirectory(file)) {
            throw UserError.usage(file + " is a directory; say with --path where to store its files");
        }
        ArtifactFile artifact = ArtifactFile.of(file);
        artifact.send(cluster.client("operator").connectedFirst(), cluster::progress);
        return cluster.print(JsonNodes.object().put("digest", artifact.digest()).put("size", artifact.size()),
                (json, out) -> out.println("sha256:" + artifact.digest()));
    }

    @Command(description = "Delete a stored file or folder. Versions keep their files.")
    int rm(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "PATH", description = "the stored file or folder") String path,
            @Option(names = {"-r",
                    "--recursive"}, description = "delete a folder with all its files") boolean recursive) {
        ApiClient client = cluster.client("operator");
        JsonNode files = StoredFiles.at(client, path);
        List<String> paths = Answers.items(StoredFiles.Listed.class, files).stream().map(StoredFiles.Listed::path)
                .toList();
        if (!recursive && paths.indexOf(StoredFiles.trimmed(path)) != 0) {
            throw UserError
                    .usage(path + " is a folder; give --recursive to delete all its files (" + paths.size() + ")");
        }
        client.need(ApiRequest.delete(StoredFiles.address(path)).withKey(UUID.randomUUID().toString()));
        return cluster.print(files, (_, out) -> paths.forEach(each -> out.println("deleted " + each)));
    }

    @Command(description = "Show the size and monthly cost of each model's files in each region.")
    int usage(@Mixin ClusterOptions cluster) {
        return StorageReports.ask(cluster, cluster.reader(), ApiRequest.get("/v1/storage"), Usage.class,
                StorageReports::usage);
    }

    @Command(description = "Delete the files that are past each region's retention now, as the nodes do every hour.")
    int prune(@Mixin ClusterOptions cluster,
            @Option(names = "--dry-run", description = "only show what would be deleted") boolean dryRun,
            @Option(names = "--now", description = "also unreferenced uploads of the last day, as on a nearly full disk; a registration under way fails") boolean now,
            @Option(names = "--keep-versions", paramLabel = "N", description = "with --dry-run: try this spec.retention.versions for all models") Optional<Integer> versions,
            @Option(names = "--keep-days", paramLabel = "DAYS", description = "with --dry-run: try this spec.retention.duration for all models") Optional<Integer> days) {
        String tried = Stream.of(versions.map(count -> "keepVersions=" + count), days.map(count -> "keepDays=" + count))
                .flatMap(Optional::stream).collect(Collectors.joining("&"));
        if (!dryRun && !tried.isEmpty()) {
            throw UserError.usage(
                    "--keep-versions and --keep-days need --dry-run; to delete by them, set spec.retention in the region's policy");
        }
        return StorageReports.ask(cluster, dryRun ? cluster.reader() : cluster.client("admin"),
                dryRun
                        ? ApiRequest.get("/v1/storage/prune?" + tried + (now ? "&now=true" : ""))
                        : ApiRequest.post("/v1/storage/prune" + (now ? "?now=true" : ""), JsonNodes.object()),
                ArtifactSweep.Result.class, (regions, out) -> StorageReports.pruned(regions, out, dryRun));
    }

    private static JsonNode files(ApiClient client, Optional<ModelName> model, Optional<VersionId> version,
            Optional<String> path) {
        if (path.isPresent() ? model.isPresent() : version.isEmpty()) {
            throw UserError.usage("give either MODEL and VERSION, or --path");
        }
        return path.map(stored -> StoredFiles.at(client, stored))
                .orElseGet(() -> files(client, model.orElseThrow(), version.orElseThrow()));
    }

    private static JsonNode files(ApiClient client, ModelName model, VersionId version) {
        JsonNode found = client.need(ApiRequest.get("/v1/models/" + model + "/versions/" + version)).json();
        return JsonNodes.object().set("items", found.get("artifacts"));
    }

    public static void table(List<Artifact> files, PrintWriter out) {
        TextTable table = new TextTable("FILE", "FORMAT", "BYTES", "SHA-256");
        files.forEach(file -> table.row(file.name(), file.format(), file.size(), file.digest()));
        table.print(out, "no files");
    }
}
