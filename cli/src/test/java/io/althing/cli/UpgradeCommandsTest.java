package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.node.process.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands by which docs/operate/upgrades.md installs a build, with a temporary directory for /opt. A build is one file that holds its name. */
@EnabledOnOs(OS.LINUX)
class UpgradeCommandsTest {
    private static final String RELEASE = Build.NAME.replace(' ', '-');

    private final Path dir;
    private final Path link;

    UpgradeCommandsTest(@TempDir Path dir) {
        this.dir = dir;
        this.link = dir.resolve("althing");
    }

    private int bash(String script) throws IOException, InterruptedException {
        return new ProcessBuilder("bash", "-c", script).directory(dir.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
    }

    private int upgrade(String build, String before, String after) throws IOException, InterruptedException {
        Files.writeString(Files.createDirectories(dir.resolve(RELEASE)).resolve("althing"), build);
        assertThat(bash("tar -czf " + RELEASE + ".tar.gz " + RELEASE)).isZero();
        return bash("date() { echo " + build + "; }\n" + before + commands(0) + after);
    }

    private int upgrade(String build, String before) throws IOException, InterruptedException {
        return upgrade(build, before, "");
    }

    private static String commands(int block) throws IOException {
        return Files.readString(Path.of("../docs/operate/upgrades.md")).split("```", -1)[2 * block + 1]
                .replace("/opt", "$PWD")
                .replace("/usr/local/bin", "$PWD/bin");
    }

    @Test
    void a_second_upgrade_takes_the_place_of_the_first_and_leaves_its_files() throws Exception {
        assertThat(upgrade("first", "")).isZero();
        Path first = link.toRealPath();
        assertThat(upgrade("second", "")).isZero();
        assertThat(link.resolve("althing")).hasContent("second");
        assertThat(first.resolve("althing")).hasContent("first");
    }

    @Test
    void a_clone_in_the_place_of_the_link_is_not_taken_for_upgraded() throws Exception {
        Files.createDirectory(link);
        assertThat(upgrade("first", "")).isNotZero();
        assertThat(link).isEmptyDirectory();
    }

    @Test
    void beside_a_clone_the_command_on_the_path_becomes_the_new_build() throws Exception {
        Path old = Files.writeString(Files.createDirectory(link).resolve("althing"), "clone");
        Path command = Files.createSymbolicLink(Files.createDirectory(dir.resolve("bin")).resolve("althing"), old);
        assertThat(upgrade("first", "althing() { :; }", commands(1))).isZero();
        assertThat(command).hasContent("first");
        assertThat(old).hasContent("clone");
    }

    @Test
    void beside_a_clone_a_damaged_archive_or_a_new_shell_leaves_the_command_on_the_path() throws Exception {
        Path old = Files.writeString(Files.createDirectory(link).resolve("althing"), "clone");
        Path command = Files.createSymbolicLink(Files.createDirectory(dir.resolve("bin")).resolve("althing"), old);
        upgrade("first", "althing() { :; }; truncate -s 20 *.tar.gz", commands(1));
        assertThat(command).hasContent("clone");
        bash("althing() { :; }" + commands(1));
        assertThat(command).hasContent("clone");
    }

    @Test
    void the_user_of_the_services_may_enter_what_root_unpacked_with_a_strict_umask() throws Exception {
        assertThat(upgrade("first", "umask 027")).isZero();
        assertThat(Files.getPosixFilePermissions(link)).contains(PosixFilePermission.OTHERS_EXECUTE);
    }

    @Test
    void a_damaged_archive_leaves_the_services_their_build() throws Exception {
        Files.createSymbolicLink(link, Files.createDirectory(dir.resolve("earlier")));
        assertThat(upgrade("first", "truncate -s 20 *.tar.gz")).isNotZero();
        assertThat(link.toRealPath()).hasFileName("earlier");
    }
}
