package io.althing.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SurvivorsBackupTest {
    @Test
    void a_survivor_that_was_down_for_a_day_gives_the_newest_backup_but_one_of_yesterday(@TempDir Path dir)
            throws IOException {
        var backups = new Backups(new DirectoryStorage(dir.resolve("place")), line -> {});
        Instant today = Town.NOON.plus(Duration.ofDays(1));
        try (var old = new OldCluster(dir.resolve("old"))) {
            old.follow(Town.serving());
            var run = new BackupRun(backups, old.client(), () -> today);

            Manifest backup = run.take(Optional.of(old.client().places().getFirst())).backup();

            assertThat(backup.at()).isEqualTo(Town.NOON);
            assertThat(backup.name()).isEqualTo("20260102T120000.000Z");
            assertThat(run.take(Optional.empty()).backup().at()).isEqualTo(today);
        }
    }
}
