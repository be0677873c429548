package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.AgentFiles;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnPolicyTest {
    private static final Path EU_WEST = Path.of("src", "test", "resources", "policies", "eu-west.yaml");

    @TempDir
    Path directory = Path.of("");
    private Path file = Path.of("");
    private String whole = "";
    private int second;

    @BeforeEach
    void read() throws IOException {
        file = directory.resolve("policy.yaml");
        whole = Files.readString(EU_WEST);
    }

    private OwnPolicy policy() {
        return new OwnPolicy(AgentFiles.onDisk(file, directory), new Region("eu-west"), Runnable::run);
    }

    private Optional<String> lookFor(int seconds, OwnPolicy policy) {
        for (int i = 0; i < seconds; i++) {
            second++;
            policy.refresh(new AgentTime(Duration.ofSeconds(second).toNanos(), Instant.EPOCH.plusSeconds(second)));
        }
        return policy.good().map(good -> new String(good.file().bytes(), StandardCharsets.UTF_8));
    }

    @Test
    void a_policy_file_is_proposed_only_once_it_is_whole_and_at_rest() throws IOException {
        OwnPolicy policy = policy();
        Files.writeString(file, whole);
        assertThat(lookFor(2, policy)).contains(whole);

        String longer = whole + "# one more line\n";
        int cut = longer.indexOf("  accepts:");
        Files.writeString(file, longer.substring(0, cut));
        assertThat(lookFor(1, policy)).as("a good file but for its last field").contains(whole);
        Files.writeString(file, longer.substring(cut), StandardOpenOption.APPEND);
        assertThat(lookFor(1, policy)).contains(whole);
        assertThat(lookFor(1, policy)).contains(longer);
        assertThat(policy.faults()).isEmpty();
    }

    @Test
    void a_file_that_ends_within_a_line_is_waited_for_longer() throws IOException {
        Files.writeString(file, whole.strip());
        OwnPolicy policy = policy();

        assertThat(lookFor(5, policy)).isEmpty();
        assertThat(lookFor(1, policy)).contains(whole.strip());
    }

    @Test
    void an_agent_that_starts_long_after_its_file_was_written_takes_it_at_once() throws IOException {
        Files.writeString(file, whole);
        Instant now = Files.getLastModifiedTime(file).toInstant().plusSeconds(3);
        OwnPolicy policy = policy();

        assertThat(policy.refresh(new AgentTime(1, now))).isTrue();
        assertThat(policy.good()).isPresent();
    }

    @Test
    void a_file_that_is_gone_for_a_moment_is_nobodys_fault() throws IOException {
        OwnPolicy policy = policy();
        Files.writeString(file, whole);
        lookFor(2, policy);
        Files.delete(file);
        lookFor(1, policy);
        assertThat(policy.faults()).isEmpty();
        lookFor(1, policy);
        assertThat(policy.faults()).singleElement().asString().contains("does not exist");
        assertThat(policy.good()).isPresent();
    }

    @Test
    void an_agent_goes_on_while_the_disk_with_its_file_hangs() throws IOException {
        Files.writeString(file, whole);
        var disk = new ArrayDeque<Runnable>();
        var policy = new OwnPolicy(AgentFiles.onDisk(file, directory), new Region("eu-west"), disk::add);
        assertThat(lookFor(5, policy)).isEmpty();
        assertThat(disk).as("questions to a disk that does not answer").hasSize(1);

        for (int i = 0; i < 6; i++) {
            disk.forEach(Runnable::run);
            disk.clear();
            lookFor(1, policy);
        }
        assertThat(policy.good()).isPresent();
    }
}
