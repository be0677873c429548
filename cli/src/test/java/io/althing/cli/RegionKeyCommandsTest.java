package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands by which docs/operate/secrets.md makes a region's new key, with a temporary directory for /etc/althing. */
@EnabledOnOs(OS.LINUX)
class RegionKeyCommandsTest {
    @Test
    void a_key_left_from_another_region_does_not_replace_this_one(@TempDir Path dir) throws Exception {
        Path key = Files.createDirectories(dir.resolve("town/keys")).resolve("eu-west.key");
        Files.writeString(key, "of eu-west");
        Files.writeString(dir.resolve("new.key"), "of us-east");
        String commands = Files.readString(Path.of("../docs/operate/secrets.md")).split("## Replace a region's key",
                -1)[1]
                .split("```", -1)[1];

        new ProcessBuilder("bash", "-c", "althing() { return 2; }\n" + commands.replace("/etc/althing", "."))
                .directory(dir.toFile())
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();

        assertThat(key).hasContent("of eu-west");
    }
}
