package io.althing.cli.audit;

import io.althing.audit.BlobSource;
import io.althing.audit.entry.AuditExport;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.note.Checkpoint;
import io.althing.audit.verify.AuditBundle;
import io.althing.audit.verify.BundleEntries;
import io.althing.audit.verify.VerificationReport;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.RateLimit;
import io.althing.client.UserError;
import io.althing.files.Trees;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "export", description = {
        "Write entries as files, after verifying the log they come from.",
        "jsonl: one entry a line with index, leaf hash, exact bytes (base64) and value. csv: a lossy summary, marked as such. bundle: a directory with checkpoint, tiles, a receipt for each entry, policy, keys, blobs and a page that says how to verify it without Althing."})
final class ExportCommand implements Callable<Integer> {
    /** The blob is missing, or is not shown to this caller: asking again does not help. */
    private static final Set<Integer> NOT_GIVEN = Set.of(401, 403, 404);

    /** What to write. */
    enum Form {
        jsonl, csv, bundle
    }

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private LogOptions logs = new LogOptions();

    @Mixin
    private FilterOptions filter = new FilterOptions();

    @Option(names = "--format", paramLabel = "jsonl|csv|bundle", defaultValue = "jsonl", description = "what to write (default: ${DEFAULT-VALUE})")
    private Form form = Form.jsonl;

    @Option(names = "--out", paramLabel = "PATH", description = "a file, or for a bundle a new directory (default: standard output)")
    private Optional<Path> out = Optional.empty();

    @Override
    public Integer call() {
        EntryFilter wanted = filter.filter();
        filter.warnOfUnknown(cluster.err());
        if (form == Form.bundle) {
            return bundle(wanted);
        }
        if (out.filter(Files::isDirectory).isPresent()) {
            throw UserError.usage("--out " + out.get() + " is a directory: name a file");
        }
        return logs.log(cluster).whenVerified(log -> table(log, wanted));
    }

    private int table(Log log, EntryFilter wanted) throws IOException {
        Checkpoint checkpoint = log.reader().read(log.checkpoint());
        long size = checkpoint.head().size();
        logs.warnOfUncovered(cluster, log, size, wanted.until());
        AuditExport export = new AuditExport(new BundleEntries(log.tiles(), size), size, wanted.alongTheLog());
        if (out.isEmpty() || isStandardOutput(out.get())) {
            write(export, new Lines(cluster.verbatim()));
            // System.out keeps its failures from the writer around it
            if (cluster.out().checkError() || System.out.checkError()) {
                throw new UserError(ExitCode.REFUSED, "the export is not whole: standard output is full or closed");
            }
            return ExitCode.OK;
        }
        long count = OutFile.write(out.get(), file -> write(export, file));
        done(out.get(), count, checkpoint);
        return ExitCode.OK;
    }

    /** The line that tells of the export would end up among its entries, or overwrite the first. */
    private static boolean isStandardOutput(Path file) {
        try {
            return Files.isSameFile(file, Path.of("/dev/stdout"));
        } catch (IOException notThere) {
            return false;
        }
    }

    /** Prints an export as it comes, which is in whole lines of UTF-8. */
    private static final class Lines extends OutputStream {
        private final PrintWriter out;

        Lines(PrintWriter out) {
            this.out = out;
        }

        @Override
        public void write(byte[] line, int from, int length) {
            out.print(new String(line, from, length, StandardCharsets.UTF_8));
        }

        @Override
        public void write(int ascii) {
            out.write(ascii);
        }
    }

    private long write(AuditExport export, OutputStream stream) throws IOException {
        return form == Form.csv ? export.csv(AuditExport.COLUMNS, stream) : export.jsonLines(stream);
    }

    private void done(Path where, long count, Checkpoint checkpoint) {
        if (cluster.json()) {
            cluster.write(JsonNodes.object().put("out", where.toString()).put("entries", count)
                    .put("size", checkpoint.head().size()).put("root", checkpoint.head().root().base64()));
        } else {
            cluster.out().println(count + " of " + checkpoint.head().size() + " entries in " + where + ", root "
                    + checkpoint.head().root().base64());
        }
        cluster.out().flush();
    }

    private int bundle(EntryFilter wanted) {
        Path directory = out.orElseThrow(() -> UserError.usage("name a new directory for the bundle with --out DIR"));
        Log log = logs.log(cluster);
        Set<String> lacking = new HashSet<>();
        var bundle = new AuditBundle(log.tiles(), log.demanded(), wanted.alongTheLog(), noting(blobs(log), lacking));
        VerificationReport report = Failing.at(log.name(), () -> writeRepeatably(log, bundle, directory));
        if (!(report instanceof VerificationReport.Verified verified)) {
            throw new UserError(ExitCode.REFUSED, log.name()
                    + " is NOT what its checkpoint says; `althing audit verify` lists what is wrong. " + directory
                    + " holds what was copied, and no export");
        }
        long receipts = Failing.at(directory.toString(), () -> {
            try (Stream<Path> files = Files.list(directory.resolve("proofs"))) {
                return files.count();
            }
        });
        if (!lacking.isEmpty()) {
            cluster.err().println("warning: " + lacking.size() + " of the blobs that these entries name, such as policy"
                    + " files, are missing or damaged, and not in the bundle; export from a region, with a token");
            cluster.err().flush();
        }
        logs.warnOfUncovered(cluster, log, verified.checkpoint().head().size(), wanted.until());
        done(directory, receipts, verified.checkpoint());
        return ExitCode.OK;
    }

    /** Exit code 3 asks for a retry, which what was written so far would refuse. */
    private static VerificationReport writeRepeatably(Log log, AuditBundle bundle, Path directory) throws IOException {
        List<Path> before = filesIn(directory);
        try {
            return Failing.at(log.name(), () -> bundle.write(directory));
        } catch (UserError e) {
            if (e.exitCode() == ExitCode.UNREACHABLE && before.isEmpty()) {
                for (Path written : filesIn(directory)) {
                    Trees.delete(written);
                }
            }
            throw e;
        }
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static BlobSource noting(BlobSource source, Set<String> lacking) {
        return digest -> {
            Optional<byte[]> blob = source.blob(digest);
            if (blob.filter(bytes -> Sha256.of(bytes).value().equals(digest)).isEmpty()) {
                lacking.add(digest);
            }
            return blob;
        };
    }

    /** From where the log is: a region that is behind lacks the newest blobs. */
    private BlobSource blobs(Log log) {
        if (logs.directory().isPresent()) {
            Path kept = logs.directory().get().resolve("blobs");
            return digest -> Files.exists(kept.resolve(digest))
                    ? Optional.of(Files.readAllBytes(kept.resolve(digest)))
                    : Optional.empty();
        }
        if (logs.elsewhere()) {
            return BlobSource.NONE;
        }
        ApiClient client = cluster.reader().first(log.name());
        var limit = new RateLimit();
        return digest -> {
            ApiRequest read = ApiRequest.get("/v1/blobs/" + digest + "?consistency=local");
            ApiResponse answer = limit.answer(() -> {
                ApiResponse any = client.send(read);
                return any.ok() || any.region().equals(log.name()) ? any : client.only(log.name()).send(read);
            });
            if (!answer.ok() && !NOT_GIVEN.contains(answer.status())) {
                throw new IOException("blob " + digest + ": " + answer.region() + " answered " + answer.status());
            }
            return answer.ok() ? Optional.of(answer.body()) : Optional.empty();
        };
    }
}
