package io.althing.demo.chat;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.local.ClusterFiles;
import io.althing.local.Ports;
import io.althing.policy.PolicyDoubts;
import io.althing.policy.PolicyFile;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatFilesTest {
    private static final Path POLICIES = Path.of("..", "deploy", "policies");
    private static final Region EU = new Region("eu-west");

    private ClusterFiles cluster;
    private ChatFiles files;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        cluster = new ClusterFiles(directory,
                new Ports(7700, List.of(new Region("us-east"), EU, new Region("ap-south"))));
        cluster.prepare("local", POLICIES);
        files = new ChatFiles(cluster);
    }

    @Test
    void the_model_gets_a_sound_policy_and_one_backend_that_outlasts_a_restart() throws IOException {
        assertThat(files.untouched(POLICIES)).isTrue();
        assertThat(files.present()).isFalse();

        files.pointAt(URI.create("http://127.0.0.1:1111/v1"));
        files.addPolicy();
        cluster.prepare("local", POLICIES);
        assertThat(files.present()).isTrue();
        files.pointAt(URI.create("http://127.0.0.1:2222/v1"));

        assertThat(Files.readString(cluster.agentConfig(EU))).containsOnlyOnce(":2222/v1").doesNotContain(":1111");
        var read = (PolicyFile.Result.ForRegion) PolicyFile.read(cluster.policy(EU));
        assertThat(read.policy().forModels()).hasSize(1);
        assertThat(PolicyDoubts.of(read.policy())).isEmpty();
    }

    @Test
    void a_cluster_whose_policy_was_edited_is_left_alone() throws Exception {
        Files.writeString(cluster.policy(EU), "# mine\n", StandardOpenOption.APPEND);

        assertThat(ChatLife.prepare(cluster, POLICIES, true)).isEmpty();
        assertThat(files.present()).isFalse();
    }
}
