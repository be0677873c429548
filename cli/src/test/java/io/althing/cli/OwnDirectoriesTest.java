package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.althing.client.ExitCode;
import io.althing.client.GitIgnore;
import io.althing.node.process.ConfigException;
import io.althing.node.process.DataLock;
import io.althing.node.trust.GenesisFiles;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnDirectoriesTest {
    private final StringWriter told = new StringWriter();
    private final Path dir;

    OwnDirectoriesTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private Path mine(String name) throws IOException {
        Files.createDirectories(dir.resolve(name).resolveSibling(""));
        return Files.writeString(dir.resolve(name), "mine");
    }

    private int run(String... args) {
        return Cli.run(told, args);
    }

    private int init(String more) {
        return run("cluster", "init", dir.toString(), "--cluster-id", "town", "--seed", "a.us@10.0.0.1:7700", more);
    }

    @ParameterizedTest
    @ValueSource(strings = {"thesis.txt", "data/train.csv", "models/best.onnx"})
    void the_demo_deletes_no_file_of_a_person(String name) throws IOException {
        Path file = mine(name);
        assertThatThrownBy(() -> DemoCommand.clear(dir)).hasMessageContaining("--output");
        assertThat(file).hasContent("mine");
    }

    @Test
    void the_demo_replaces_an_earlier_demo_unless_other_files_came_since() throws IOException {
        Path earlier = mine("data/us-east/node.json");
        Path hidden = mine(".DS_Store");
        Path notes = mine("notes.txt");
        assertThatThrownBy(() -> DemoCommand.clear(dir)).hasMessageContaining("notes.txt");
        Files.delete(notes);
        DemoCommand.clear(dir);
        assertThat(earlier).doesNotExist();
        assertThat(hidden).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "local"})
    void the_demo_deletes_the_data_of_no_other_cluster(String cluster) throws IOException {
        Path config = mine("data/us-east/node.json");
        GenesisFiles.create(cluster, "althing.io/" + cluster, List.of("us-east-1.us-east@127.0.0.1:7700"))
                .write(dir.resolve("data"));
        var _ = catchThrowable(() -> DemoCommand.clear(dir));
        assertThat(Files.exists(config)).isEqualTo(!cluster.equals("demo"));
    }

    @Test
    void the_demo_deletes_nothing_of_one_that_still_runs() throws IOException, ConfigException {
        Path running = mine("data/us-east/node.json");
        try (var _ = DataLock.take(dir.resolve("data"), "")) {
            assertThatThrownBy(() -> DemoCommand.clear(dir)).hasMessageContainingAll("another process", "--output");
        }
        assertThat(running).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoints.json", "genesis.json", ".gitignore"})
    void up_takes_over_neither_another_cluster_nor_a_repository(String name) throws IOException {
        mine(name);
        assertThatThrownBy(() -> UpCommand.requireOwn(dir)).hasMessageContainingAll(name, "--data");
    }

    @Test
    void up_goes_on_with_prepared_policies_and_after_a_first_start_that_broke_off() throws IOException {
        mine("eu-west/policy.yaml");
        UpCommand.requireOwn(dir);
        GitIgnore.all(dir);
        mine("genesis.json");
        UpCommand.requireOwn(dir);
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoints.json", "node.json"})
    void up_leaves_another_cluster_or_machine_alone_that_is_hidden_from_git(String name) throws IOException {
        GitIgnore.all(dir);
        mine("genesis.json");
        mine(name);
        assertThatThrownBy(() -> UpCommand.requireOwn(dir)).hasMessageContainingAll(name, "--data");
    }

    @Test
    void training_removes_no_directory_with_files_in_it() throws IOException {
        Path file = mine("train.csv");
        assertThat(run("train", "--data", dir.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(file).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tokens.json", "endpoints.json", "global.yaml", "keys/log.key"})
    void a_new_cluster_replaces_no_file_of_another(String name) throws IOException {
        Path file = mine(name);
        assertThat(init("--own-pki")).isEqualTo(ExitCode.USAGE);
        assertThat(file).hasContent("mine");
        assertThat(dir.resolve("genesis.json")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--seed=b.eu@my_host:7700", "--seed=b.eu@10.0.0.1:7700", "--seed=b.eu@10.0.0.2:65535",
            "--origin=https://example.com/log"})
    void a_wrong_address_leaves_nothing_in_the_way_of_the_corrected_command(String wrong) {
        assertThat(init(wrong)).as(told.toString()).isEqualTo(ExitCode.USAGE);
        assertThat(dir).isEmptyDirectory();
    }
}
