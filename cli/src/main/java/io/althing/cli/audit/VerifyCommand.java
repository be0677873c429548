package io.althing.cli.audit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.audit.note.Trust;
import io.althing.audit.note.TrustCheck;
import io.althing.audit.note.TrustPolicy;
import io.althing.audit.proof.TlogProof;
import io.althing.audit.verify.BundleCheck;
import io.althing.audit.verify.Finding;
import io.althing.audit.verify.VerificationReport;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.EditedText;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "verify", description = {
        "Recompute the log from its entries, check the signatures below its checkpoint, and report each mismatch. By default it verifies every region. --dir verifies a directory (in a bundle also receipts, entries.jsonl, blobs and keys, but not the CSV), and --receipt one receipt, without a network."}, exitCodeListHeading = "Exit codes:%n", exitCodeList = {
                "1:the log does not verify",
                "3:a log cannot be read, also because the token is refused, or has no checkpoint yet",
                "5:the only trust policy is the bundle's own"})
final class VerifyCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private LogOptions logs = new LogOptions();

    @Option(names = "--receipt", paramLabel = "FILE", description = "a .tlog-proof; its entry is the file beside it that ends in .entry, or --entry")
    private Optional<Path> receipt = Optional.empty();

    @Option(names = "--entry", paramLabel = "FILE", description = "the exact bytes of the receipt's entry")
    private Optional<Path> entry = Optional.empty();

    private final ArrayNode results = JsonNodes.mapper().createArrayNode();

    @Override
    public Integer call() {
        if (entry.isPresent() && receipt.isEmpty()) {
            throw UserError.usage("--entry is checked against a receipt; name that with --receipt FILE");
        }
        int exit = receipt.isPresent() ? exit(receipt(receipt.get())) : everyLog();
        if (cluster.json()) {
            cluster.write(results);
        }
        cluster.out().flush();
        return exit;
    }

    private static int exit(boolean good) {
        return good ? ExitCode.OK : ExitCode.REFUSED;
    }

    /** A log that cannot be read keeps none of the others from being looked at; one that is wrong outweighs it. */
    private int everyLog() {
        return logs.logs(cluster).stream().mapToInt(this::one).reduce(ExitCode.OK, Failing::worse);
    }

    private int one(Log log) {
        try {
            boolean good = isBundle() ? bundle(log.asItSays()) : whole(log.asOfNow());
            ((ObjectNode) results.get(results.size() - 1)).put("trust", trust(log));
            if (good && !log.vouched()) {
                say("  NOT vouched for: only the policy in the bundle says whose signatures count. Give --policy FILE, got from"
                        + " people you trust");
                return ExitCode.UNVOUCHED;
            }
            return exit(good);
        } catch (UserError e) {
            results.addObject().put("log", log.name()).put("verified", false).put("why", e.text());
            say(e.text());
            return e.exitCode();
        }
    }

    private static String trust(Log log) {
        return log.policy().isEmpty() ? "none" : log.vouched() ? "policy" : "bundle";
    }

    private boolean isBundle() {
        return logs.directory().filter(dir -> Files.isRegularFile(dir.resolve("policy"))).isPresent();
    }

    private boolean bundle(Log log) {
        Path dir = logs.directory().orElseThrow();
        BundleCheck.Outcome outcome = Failing.at(log.name(), () -> {
            try {
                return new BundleCheck(log.demanded()).check(dir);
            } catch (CharacterCodingException e) {
                throw new UserError(ExitCode.REFUSED,
                        dir.resolve("entries.jsonl") + " is damaged: it has a byte that is not UTF-8", e);
            }
        });
        boolean whole = whole(log, outcome.log());
        ObjectNode result = (ObjectNode) results.get(results.size() - 1);
        result.put("receipts", outcome.receipts()).put("exported", outcome.exported());
        ArrayNode faults = result.putArray("faults");
        outcome.faults().forEach(faults::add);
        if (whole) {
            say("  " + outcome.receipts() + " receipts and " + outcome.exported() + " exported entries checked");
        }
        outcome.faults().forEach(fault -> say("  " + fault));
        boolean verified = whole && outcome.faults().isEmpty();
        result.put("verified", verified);
        return verified;
    }

    private boolean whole(Log log) {
        return whole(log, log.verify());
    }

    private boolean whole(Log log, VerificationReport report) {
        ObjectNode result = results.addObject().put("log", log.name());
        switch (report) {
            case VerificationReport.Verified verified -> {
                String by = log.policy().isEmpty() ? "; signatures not looked at" : cosigners(log, result);
                result.put("verified", true).put("size", verified.checkpoint().head().size()).put("root",
                        verified.checkpoint().head().root().base64());
                say(log.name() + ": " + verified.checkpoint().head().size() + " entries verified, root "
                        + verified.checkpoint().head().root().base64() + by);
                logs.warnOfItsUncovered(cluster, log, verified.checkpoint().head().size());
            }
            case VerificationReport.Damaged damaged -> {
                result.put("verified", false).put("more", damaged.more());
                ArrayNode findings = result.putArray("findings");
                damaged.findings().stream().map(Finding::describe).forEach(findings::add);
                say(log.name() + ": NOT what its checkpoint says:");
                damaged.findings().stream().map(Finding::describe).forEach(line -> say("  " + line));
                if (damaged.more() > 0) {
                    say("  and " + damaged.more() + " more");
                }
            }
        }
        return report instanceof VerificationReport.Verified;
    }

    private static String cosigners(Log log, ObjectNode result) {
        List<Trust.Cosignature> cosignatures = log.trusted().cosignatures();
        ArrayNode names = result.putArray("cosigners");
        cosignatures.forEach(c -> names.addObject().put("name", c.witness()).put("time", c.time().toString()));
        return cosignatures.isEmpty()
                ? ", signed by the log alone"
                : ", cosigned by "
                        + cosignatures.stream().map(Trust.Cosignature::witness).collect(Collectors.joining(", "));
    }

    private boolean receipt(Path file) {
        if (logs.unsigned()) {
            throw UserError.usage(
                    "--unsigned does not go with --receipt: a receipt is worth what the signatures below it are");
        }
        TlogProof proof = Failing.at(file.toString(), () -> TlogProof.parse(
                EditedText.lenient(Files.readAllBytes(file)).replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8)));
        Path bytes = entry.orElseGet(() -> beside(file));
        byte[] exact = Failing.at(bytes.toString(), () -> Files.readAllBytes(bytes));
        String reason = "";
        for (TrustPolicy policy : logs.policies(cluster)) {
            switch (proof.verify(exact, new TrustCheck(policy))) {
                case TlogProof.Outcome.Proven proven -> {
                    proven(proof, proven.trust());
                    return true;
                }
                case TlogProof.Outcome.NotProven not -> reason = reason.isEmpty() ? not.reason() : reason;
            }
        }
        results.addObject().put("index", proof.index()).put("proven", false).put("reason", reason);
        say("NOT proven: " + reason);
        return false;
    }

    private void proven(TlogProof proof, Trust.Trusted trust) {
        ObjectNode result = results.addObject().put("index", proof.index()).put("proven", true)
                .put("size", trust.checkpoint().head().size())
                .put("root", trust.checkpoint().head().root().base64());
        ArrayNode names = result.putArray("cosigners");
        trust.cosignatures().forEach(c -> names.addObject().put("name", c.witness()).put("time", c.time().toString()));
        say("proven: entry " + proof.index() + " of " + trust.checkpoint().origin() + ", in the tree of "
                + trust.checkpoint().head().size() + " entries with root "
                + trust.checkpoint().head().root().base64());
        trust.cosignatures().forEach(c -> say("  cosigned by " + c.witness() + " at " + c.time()));
    }

    private static Path beside(Path file) {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf(".tlog-proof");
        Path entry = file.resolveSibling((dot < 0 ? name : name.substring(0, dot)) + ".entry");
        if (!Files.exists(entry)) {
            throw UserError.usage("there is no " + entry + " with the receipt's entry: name it with --entry FILE");
        }
        return entry;
    }

    private void say(String line) {
        if (!cluster.json()) {
            cluster.out().println(line);
        }
    }
}
