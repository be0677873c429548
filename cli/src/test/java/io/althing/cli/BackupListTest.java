package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.backup.Manifest;
import io.althing.backup.NamedFile;
import io.althing.client.ExitCode;
import io.althing.codec.RecordJson;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupListTest {
    @Test
    void a_damaged_manifest_hides_no_other_backup(@TempDir Path dir) throws IOException {
        String whole = "20270102T000000.000Z";
        Path manifests = Files.createDirectory(dir.resolve("backups"));
        Files.createFile(manifests.resolve("20270101T000000.000Z.json"));
        Files.write(manifests.resolve(whole + ".json"), new RecordJson().write(Manifest.class,
                new Manifest(whole, "town", Instant.EPOCH, "us", 1, 1, "", 1, Sha256.of(""), 0, 0, List.of())));
        var out = new StringWriter();
        var err = new StringWriter();

        int exit = Althing.commandLine(List.of(), "backup").setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).execute("backup", "list", dir.toString());

        assertThat(out.toString()).contains(whole);
        assertThat(err.toString()).contains("20270101T000000.000Z.json is damaged");
        assertThat(exit).isEqualTo(ExitCode.REFUSED);
    }

    @ParameterizedTest
    @CsvSource({"v2, 3 +0.0 MiB +yes", "v, 2 +0.0 MiB +no"})
    void a_missing_file_counts_once_it_is_stored_in_full(String stored, String row, @TempDir Path dir)
            throws IOException {
        String name = "20270102T000000.000Z";
        var missing = new NamedFile(Sha256.of("v2"), "digits v2", Optional.of(2L), true);
        Files.write(Files.createDirectory(dir.resolve("backups")).resolve(name + ".json"),
                new RecordJson().write(Manifest.class,
                        new Manifest(name, "town", Instant.EPOCH, "us", 1, 1, "", 1, Sha256.of(""), 2, 4,
                                List.of(missing))));
        Files.writeString(Files.createDirectory(dir.resolve("artifacts")).resolve(missing.digest().value()), stored);
        var out = new StringWriter();

        Althing.commandLine(List.of(), "backup").setOut(new PrintWriter(out, true)).execute("backup", "list",
                dir.toString());

        assertThat(out.toString()).containsPattern(row);
    }
}
