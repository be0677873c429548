package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code althing} in a checkout without sources. Its Maven ends at a line of input, and its servers at the end of input. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
@EnabledOnOs(OS.LINUX)
class LauncherTest {
    private final Path checkout;
    private final List<Process> started = new ArrayList<>();

    LauncherTest(@TempDir Path checkout) throws IOException {
        this.checkout = checkout;
        Files.copy(Path.of("../althing"), checkout.resolve("althing"));
        for (String module : List.of(".", "raft-store", "region-agent", "global-controller", "api", "deploy",
                "chaos")) {
            write(module + "/pom.xml", "");
        }
        write("deploy/target/libraries.txt", write("library.jar", "") + "\n");
        write("jdk/release", "JAVA_VERSION=\"101\"\n");
        program("mvn", "read line");
        program("javac", "");
        program("jar", "");
        program("java", "case \"$*\" in *'Althing node' | *'Althing agent') echo running $*; read line ;; esac");
    }

    private Path write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    private void program(String name, String script) throws IOException {
        Files.setPosixFilePermissions(write("jdk/bin/" + name, "#!/bin/sh\n" + script + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    private Process start(String... command) throws IOException {
        var builder = new ProcessBuilder(command).directory(checkout.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
        builder.environment().put("PATH", checkout.resolve("jdk/bin") + ":" + System.getenv("PATH"));
        started.add(builder.start());
        return started.getLast();
    }

    private static void await(Process process, String words) {
        assertThat(process.inputReader(StandardCharsets.UTF_8).lines().anyMatch(line -> line.contains(words)))
                .as(words).isTrue();
    }

    private void assertOthersCanBuild() throws Exception {
        assertThat(start("flock", "-w", "30", "deploy/target/build.lock", "true").waitFor()).isZero();
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroy);
    }

    @Test
    void a_node_and_an_agent_that_start_together_both_run_after_one_build_and_hold_up_no_other() throws Exception {
        Process node = start("bash", "althing", "node");
        await(node, "building six modules");
        Process agent = start("bash", "althing", "agent");
        await(agent, "waiting for another build");
        node.getOutputStream().write('\n');
        node.getOutputStream().flush();

        await(node, "running");
        assertOthersCanBuild();
        await(agent, "running");
        assertOthersCanBuild();
    }

    @Test
    void a_small_heap_takes_the_place_of_the_usual_first_heap_however_it_is_written() throws Exception {
        assertThat(optionsOfNode("-Xmx1g")).contains("-Xms640m");
        for (String small : List.of("-Xmx512m", "-Xmx524288k", "-Xmx536870912", "-XX:MaxHeapSize=512m")) {
            assertThat(optionsOfNode(small)).contains(small).doesNotContain("-Xms640m");
        }
    }

    private String optionsOfNode(String own) throws IOException {
        Process node = start("env", "ALTHING_JVM_OPTS=" + own, "bash", "althing", "node");
        node.getOutputStream().write('\n');
        node.getOutputStream().close();
        return new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
