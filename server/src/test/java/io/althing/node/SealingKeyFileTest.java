package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.keys.SealingKeys;
import io.althing.node.config.KeyFiles;
import io.althing.node.trust.GenesisFiles;
import io.althing.node.trust.TrustChange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealingKeyFileTest {
    @Test
    void a_new_log_key_opens_what_its_predecessors_sealed_but_not_the_reverse(@TempDir Path town) throws Exception {
        GenesisFiles.create("town", "althing.io/town", List.of("eu-1.eu@127.0.0.1:7700")).write(town);
        Path file = town.resolve("keys/log.key");
        String firstSeed = Files.readString(file).strip();
        SealingKeys first = KeyFiles.sealing(file);
        String sealed = first.seal("hush", "hook");

        new TrustChange(town).write(new TrustChange.Step.ReplaceLog());
        new TrustChange(town).write(new TrustChange.Step.ReplaceLog());

        SealingKeys third = KeyFiles.sealing(file);
        assertThat(third.open(sealed, "hook")).contains("hush");
        assertThat(third.open(sealed, "another hook")).isEmpty();
        assertThat(third.isCurrent(sealed, "hook")).isFalse();
        assertThat(first.open(third.seal("hush", "hook"), "hook")).isEmpty();
        assertThat(file).content().doesNotContain(firstSeed);
    }
}
