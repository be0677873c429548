package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.files.JvmFlags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code althing} in a checkout without sources. Its Maven ends at a line of input, and its servers at the end of input. */
@EnabledOnOs(OS.LINUX)
class LauncherTest {
    private static final String FLAGS = "support/src/main/resources/io/althing/files/jvm.flags";

    private final Path checkout;
    private final List<Process> started = new ArrayList<>();

    LauncherTest(@TempDir Path checkout) throws IOException {
        this.checkout = checkout;
        for (String file : List.of("althing", "build/checkout", FLAGS)) {
            write(file, Files.readString(Path.of("..", file)));
        }
        for (String module : List.of(".", "audit-log", "support", "model", "global-controller", "raft-store", "gateway",
                "region-agent", "routers", "api", "client", "server", "cli", "deploy", "chaos")) {
            write(module + "/pom.xml", "");
        }
        write("deploy/target/libraries.txt", write("library.jar", "") + "\n");
        write("chaos/target/libraries.txt", write("byte-buddy.jar", "") + "\n");
        write("support/target/classes/jvm.flags", "");
        write("jdk/release", "JAVA_VERSION=\"101\"\n");
        program("mvn", "read line");
        program("javac", "");
        program("jar", "while [ $# -gt 0 ]; do [ \"$1\" != --file ] || : >\"$2\"; shift; done");
        program("java",
                "case \"$*\" in *'Althing node' | *'Althing agent' | *'Althing drill') echo running $*; read line ;; esac");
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

    private void install(String folder) throws IOException {
        write(folder + "/althing", Files.readString(checkout.resolve("althing")));
        write(folder + "/lib/jvm.flags", Files.readString(checkout.resolve(FLAGS)));
        write(folder + "/lib/classpath.txt", "deploy.jar");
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
        await(node, "building the product");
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
        assertThat(optionsOfNode("-Xmx1g")).contains("-Xms");
        for (String small : List.of("-Xmx64m", "-Xmx65536k", "-Xmx67108864", "-XX:MaxHeapSize=64m")) {
            assertThat(optionsOfNode(small)).contains(small).doesNotContain("-Xms");
        }
    }

    @Test
    void a_large_first_heap_takes_the_place_of_the_usual_largest_heap_however_it_is_written() throws Exception {
        for (String large : List.of("-Xms8g", "-XX:InitialHeapSize=8g")) {
            assertThat(optionsOfNode(large)).contains(large).doesNotContain("-Xmx");
        }
    }

    @Test
    void a_node_gets_the_flags_that_benchmarks_measure_it_with() throws Exception {
        assertThat(optionsOfNode("").split(" ")).containsAll(JvmFlags.of("all")).containsAll(JvmFlags.of("node"));
    }

    @Test
    void the_workshop_is_built_at_its_first_use_and_is_never_on_the_class_path_of_a_node() throws Exception {
        assertThat(optionsOfNode("")).contains("cli.jar", "library.jar");
        assertThat(checkout.resolve("deploy/target/jars/chaos.jar")).doesNotExist();

        assertThat(output("bash", "althing", "drill")).contains("building", "cli.jar", "chaos.jar",
                "byte-buddy.jar");
        assertThat(optionsOfNode("")).doesNotContain("building", "chaos.jar", "byte-buddy.jar");
    }

    @Test
    void a_build_that_could_not_copy_a_library_fails_and_is_repeated() throws Exception {
        program("ln", "exit 1");
        program("cp", "exit 1");
        assertBuildFailsUntilMended("node", "library.jar", "ln", "cp");

        program("ln", "exit 1");
        program("cp", "exit 1");
        assertBuildFailsUntilMended("drill", "byte-buddy.jar", "ln", "cp");
    }

    @Test
    void a_build_that_could_not_unpack_a_native_library_fails_and_is_repeated() throws Exception {
        write("deploy/target/libraries.txt", write("rocksdbjni-1.jar", "") + "\n");
        program("jar", """
                if [ "$1" = --create ]; then : >"$6"; exit; fi
                : >"$4"
                [ ! -e "$JAVA_HOME/bin/full" ]""");
        write("jdk/bin/full", "");
        assertBuildFailsUntilMended("node", "rocksdbjni-1.jar", "full");
    }

    private void assertBuildFailsUntilMended(String command, String library, String... faults) throws Exception {
        assertThat(output("bash", "althing", command)).contains("the build failed", library).doesNotContain("running");
        assertThat(started.getLast().waitFor()).isEqualTo(2);
        for (String fault : faults) {
            Files.delete(checkout.resolve("jdk/bin/" + fault));
        }
        assertThat(output("bash", "althing", command)).contains("building", "running");
        assertThat(checkout.resolve("deploy/target/jars/" + library)).exists();
    }

    @Test
    void an_installation_runs_through_a_link_from_a_folder_with_spaces_with_a_java_runtime_alone() throws Exception {
        install("a release");
        write("a release/lib/classpath.txt", "deploy.jar:library.jar");
        write("a release/lib/commit", "1234abcd");
        Files.createSymbolicLink(checkout.resolve("link"), Path.of("a release/althing"));
        for (String tool : List.of("javac", "jar", "mvn")) {
            Files.delete(checkout.resolve("jdk/bin/" + tool));
        }

        Path jars = checkout.toRealPath().resolve("a release/lib/jars");
        assertThat(output("bash", "link", "node")).startsWith("running").contains("-Dalthing.commit=1234abcd",
                "-cp " + jars.resolve("deploy.jar") + ":" + jars.resolve("library.jar") + " ");
    }

    @Test
    void classes_that_were_prepared_for_an_earlier_build_in_the_same_folder_are_not_used() throws Exception {
        install("release");
        write("release/lib/fingerprint", "1 1\n");
        program("java", "echo \"$*\"; for a; do case $a in -XX:AOTCache=*/new.*) : >\"${a#*=}\" ;; esac; done");
        assertThat(output("bash", "release/althing", "prepare")).contains("prepared for");
        assertThat(output("bash", "release/althing", "node")).contains("-XX:AOTCache=");

        write("release/lib/fingerprint", "2 1\n");
        assertThat(output("bash", "release/althing", "node")).contains("deploy.jar").doesNotContain("-XX:AOTCache=");
    }

    @Test
    void preparing_uses_neither_the_token_nor_the_collector_nor_the_temporary_directory_of_its_caller()
            throws Exception {
        install("release");
        program("java", "echo \"$* $ALTHING_TOKEN $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS\" >>seen");

        assertThat(output("env", "ALTHING_TOKEN=elsewhere", "JAVA_TOOL_OPTIONS=-XX:+UseG1GC",
                "JDK_JAVA_OPTIONS=-XX:+UseG1GC", "_JAVA_OPTIONS=-XX:+UseG1GC", "bash", "release/althing", "prepare"))
                .contains("prepared for", "release/lib/start-cache/");
        assertThat(checkout.resolve("seen")).content(StandardCharsets.UTF_8).doesNotContain("elsewhere", "G1")
                .contains("-Djava.io.tmpdir=" + checkout.toRealPath().resolve("release/lib"));
    }

    @Test
    void a_preparation_succeeds_after_another_has_removed_their_log() throws Exception {
        install("release");
        program("java", "rm release/lib/prepare.log");

        assertThat(output("bash", "release/althing", "prepare")).contains("prepared for");
        assertThat(started.getLast().waitFor()).isZero();
    }

    @Test
    void ctrl_c_ends_the_preparation_and_leaves_nothing_of_it() throws Exception {
        install("release");
        write("release/lib/start-cache/new.99999999/of-a-killed-run", "");
        program("java", "kill -INT -$GROUP; : >went-on");

        assertThat(output("env", "--default-signal=INT", "setsid", "-w", "sh", "-c",
                "GROUP=$$ exec bash release/althing prepare")).contains("interrupted");
        assertThat(started.getLast().waitFor()).isEqualTo(130);
        assertThat(checkout.resolve("went-on")).doesNotExist();
        assertThat(checkout.resolve("release/lib/start-cache")).isEmptyDirectory();
    }

    @Test
    void a_java_behind_the_script_of_a_version_manager_is_found() throws Exception {
        install("release");
        write("release/althing", Files.readString(checkout.resolve("althing")).replace(" /usr/", " /none/"));
        program("java", "echo running $*");
        Path shim = write("shims/java", "#!/bin/sh\necho '    java.home = " + checkout.resolve("jdk") + "' >&2\n");
        Files.setPosixFilePermissions(shim, PosixFilePermissions.fromString("rwx------"));

        assertThat(output("env", "JAVA_HOME=", "HOME=" + checkout,
                "PATH=" + checkout.resolve("shims") + ":" + System.getenv("PATH"),
                "bash", "release/althing", "--version")).startsWith("running");
    }

    @Test
    void a_node_gets_the_temporary_directory_that_java_finds_in_its_configuration() throws Exception {
        install("release");
        write("node.yaml", "");
        program("java", "case \"$*\" in *'TemporaryDirectory node.yaml') echo \"/my data/tmp$JDK_JAVA_OPTIONS\" ;;"
                + " *) printf '%s|' \"$@\" ;; esac");

        assertThat(output("env", "JDK_JAVA_OPTIONS=-javaagent:x", "ALTHING_JVM_OPTS=-Djava.io.tmpdir=/other", "bash",
                "release/althing", "node", "--config=node.yaml"))
                .contains("|-Djava.io.tmpdir=/my data/tmp|-Djava.io.tmpdir=/other|");
        assertThat(output("bash", "release/althing", "node", "--config", "none.yaml")).doesNotContain("tmpdir");
    }

    @Test
    void a_folder_whose_name_would_split_the_class_path_is_refused() throws Exception {
        install("12:00");
        assertThat(output("bash", "12:00/althing", "node")).contains("colon").doesNotContain("running");
    }

    private void stubRelease(String build) throws IOException {
        write("deploy/release/build", Files.readString(Path.of("../deploy/release/build")));
        write("althing", """
                mkdir -p deploy/target/jars deploy/target/start-cache target
                echo why >deploy/target/build.log
                %s
                touch deploy/target/classpath.txt deploy/target/fingerprint target/bom.json target/THIRD-PARTY.txt
                echo althing 0.1.0
                """.formatted(build));
        for (String file : List.of(".mvn/a", "LICENSE", "README.md", "CHANGELOG.md", "SECURITY.md", "ARCHITECTURE.md",
                "CONTRIBUTING.md", "build/sbom", "docs/a page.md", "docs/deleted.md", "deploy/policies/a",
                "deploy/monitoring/a", "deploy/systemd/a", "deploy/compose/compose.yaml", "deploy/helm/a",
                "deploy/image/Dockerfile", "deploy/release/LGPL-2.1.txt", "api/python/pyproject.toml",
                "api/python/althing/a",
                "cli/src/main/resources/io/althing/demo/digits/README.md")) {
            write(file, "");
        }
    }

    @Test
    void a_release_that_could_not_be_built_keeps_the_log() throws Exception {
        stubRelease("exit 2");
        assertThat(release()).contains("target/release/build.log", "failed").doesNotContain(".tar.gz");
        assertThat(checkout.resolve("target/release/build.log")).hasContent("why");
    }

    @Test
    void a_release_without_prepared_starts_says_so_and_keeps_the_log() throws Exception {
        stubRelease("");
        assertThat(release()).contains("no prepared starts", ".tar.gz").doesNotContain("failed");
        assertThat(checkout.resolve("target/release/build.log")).hasContent("why");
    }

    private String release() throws IOException {
        return output("bash", "-c",
                "chmod +x althing build/sbom && git init -q && git add . && bash deploy/release/build || echo failed");
    }

    @Test
    void a_release_holds_no_file_that_git_does_not_track() throws Exception {
        stubRelease("mkdir -p deploy/target/start-cache/1");
        assertThat(output("bash", "-c", """
                chmod +x althing build/sbom && git init -q && git add . && rm docs/deleted.md
                touch deploy/compose/tokens.json
                tar -tzf "$(bash deploy/release/build)"
                """)).contains("deploy/compose/compose.yaml", "docs/a page.md").doesNotContain("tokens.json");
    }

    @Test
    void a_release_whose_copy_may_not_be_run_names_the_temporary_directory() throws Exception {
        write("deploy/release/build", Files.readString(Path.of("../deploy/release/build")));
        assertThat(output("bash", "-c", "git init -q && git add . && bash deploy/release/build")).contains("TMPDIR");
    }

    @Test
    void a_copy_of_the_script_alone_says_what_is_missing() throws Exception {
        write("bin/althing", Files.readString(checkout.resolve("althing")));
        assertThat(output("bash", "bin/althing", "node")).contains("holds no installation");
    }

    private String optionsOfNode(String own) throws IOException {
        return output("env", "ALTHING_JVM_OPTS=" + own, "bash", "althing", "node");
    }

    private String output(String... command) throws IOException {
        Process process = start(Stream.concat(Stream.of("sh", "-c", "echo | \"$@\"", "sh"), Stream.of(command))
                .toArray(String[]::new));
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
