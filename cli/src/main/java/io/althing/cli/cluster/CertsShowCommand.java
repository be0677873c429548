package io.althing.cli.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "show", mixinStandardHelpOptions = true, description = "Show the subjects of certificates, and when they expire.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        "1:a certificate has expired, or expires within --within days"})
final class CertsShowCommand implements Callable<Integer> {
    @Parameters(arity = "1..*", paramLabel = "PATH", description = "PEM files, or directories with .pem or .crt files")
    private List<Path> paths = List.of();

    @Option(names = "--within", paramLabel = "DAYS", defaultValue = "0", description = "also fail for a certificate that expires within so many days")
    private int within;

    @Mixin
    private Output output = new Output();

    private record Shown(Path file, X509Certificate certificate) {
        String whose() {
            return PeerIdentity.of(certificate).map(PeerIdentity::toString)
                    .orElseGet(() -> certificate.getSubjectX500Principal().getName());
        }

        Instant ends() {
            return certificate.getNotAfter().toInstant();
        }
    }

    @Override
    public Integer call() {
        List<Shown> all = new ArrayList<>();
        try {
            for (Path path : paths) {
                all.addAll(certificates(path));
            }
        } catch (IOException e) {
            throw CertsCommands.refused(e);
        }
        Instant now = InstantSource.system().instant();
        TextTable table = new TextTable("FILE", "WHOSE", "ISSUED BY", "ENDS", "DAYS LEFT");
        all.forEach(s -> table.row(s.file.toString(), s.whose(),
                s.certificate.getIssuerX500Principal().getName(), s.ends().toString(),
                Long.toString(Duration.between(now, s.ends()).toDays())));
        output.print(() -> json(all), out -> table.print(out, "no certificates"));
        Instant least = now.plus(Duration.ofDays(within));
        return all.stream().anyMatch(s -> s.ends().isBefore(least)) ? ExitCode.REFUSED : ExitCode.OK;
    }

    private static List<Shown> certificates(Path path) throws IOException {
        List<Shown> found = new ArrayList<>();
        for (Path file : files(path)) {
            PemFiles.certificatesAmongKeys(file).forEach(c -> found.add(new Shown(file, c)));
        }
        if (found.isEmpty()) {
            throw UserError.usage((Files.isDirectory(path)
                    ? "there is no .pem or .crt file with certificates in "
                    : "there is no certificate in ") + path);
        }
        return found;
    }

    private static List<Path> files(Path path) throws IOException {
        if (!Files.exists(path)) {
            throw UserError.usage("there is no file or directory " + path);
        }
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(p -> p.toString().endsWith(".pem") || p.toString().endsWith(".crt")).sorted()
                    .toList();
        }
    }

    private static ObjectNode json(List<Shown> all) {
        ObjectNode report = JsonNodes.object();
        ArrayNode list = report.putArray("certificates");
        for (Shown s : all) {
            list.addObject().put("file", s.file.toString()).put("whose", s.whose())
                    .put("issuer", s.certificate.getIssuerX500Principal().getName())
                    .put("serial", s.certificate.getSerialNumber().toString(16))
                    .put("begins", s.certificate.getNotBefore().toInstant().toString())
                    .put("ends", s.ends().toString());
        }
        return report;
    }
}
