package io.althing.router.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.ModelVersion;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.WorkloadNames;
import io.althing.serving.runtime.ModelLoadException;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkloadsTest {
    private static final String READY = "{availableReplicas: 2, replicas: 2, updatedReplicas: 2}";
    private static final ModelName DIGITS = new ModelName("digits");

    private final MemoryCluster cluster = new MemoryCluster();
    @TempDir
    Path directory;

    /** The memory keeps a template's status, which stands in for the controllers. */
    private Workloads agent(String status, String image) throws IOException {
        Path template = Files.writeString(directory.resolve("workload.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                spec: {replicas: 2, template: {spec: {containers: [{image: $reference}]}}}
                status: STATUS
                ---
                apiVersion: v1
                kind: Service
                ---
                """.replace("STATUS", status));
        return new Workloads(new Workloads.Parts(
                new KubernetesConfig(template, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                        Optional.empty()),
                Duration.ZERO, Duration.ZERO, cluster, new OwnObjects(cluster), Optional.empty(), Optional.empty(),
                _ -> Optional.of(image)));
    }

    @Test
    void a_release_removes_the_version_and_what_an_earlier_agent_left_and_keeps_the_rest() throws Exception {
        agent(READY, "server").install(Versions.digits("v1"));
        Workloads agent = agent(READY, "server");
        agent.install(Versions.digits("v2"));
        agent.install(Versions.digits("v3"));

        agent.release(DIGITS, new VersionId("v3"));

        assertThat(cluster.names()).containsExactly("Deployment/digits-v2", "Service/digits-v2");
    }

    @Test
    void a_new_workload_that_does_not_become_ready_fails_with_its_pods_reason_and_is_removed() throws Exception {
        cluster.apply(MemoryCluster.yaml("""
                {apiVersion: v1, kind: Pod, metadata: {name: p, labels: {althing.io/workload: digits-v1}},
                 status: {containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]}}"""));
        Workloads agent = agent("{availableReplicas: 1}", "server");

        assertThatThrownBy(() -> agent.install(Versions.digits("v1"))).isInstanceOf(ModelLoadException.class)
                .hasMessageContaining("1 of 2 pods ready: ImagePullBackOff");
        assertThat(cluster.names()).containsExactly("Pod/p");
    }

    @Test
    void a_workload_that_has_served_is_neither_changed_nor_removed_while_its_pods_are_down() throws Exception {
        agent(READY, "server").install(Versions.digits("v1"));
        cluster.edit(Kind.DEPLOYMENT, "digits-v1", live -> live.without("status"));
        Workloads restarted = agent(READY, "server");

        assertThatThrownBy(() -> restarted.install(Versions.digits("v1"))).isInstanceOf(IOException.class);
        assertThat(cluster.names()).contains("Deployment/digits-v1");
    }

    @Test
    void a_rollback_target_that_somebody_deleted_is_made_again() throws Exception {
        Workloads agent = agent(READY, "server");
        agent.install(Versions.digits("v1"));
        cluster.delete(Kind.DEPLOYMENT, "digits-v1");

        assertThat(agent.probe(DIGITS, new VersionId("v1")).orElseThrow().get()).isEmpty();
        assertThat(cluster.names()).contains("Deployment/digits-v1");
    }

    @Test
    void somebody_elses_object_is_left_alone() throws Exception {
        cluster.apply(MemoryCluster.yaml("{apiVersion: v1, kind: Service, metadata: {name: digits-v1}}"));
        Workloads agent = agent(READY, "server");

        assertThatThrownBy(() -> agent.install(Versions.digits("v1"))).hasMessageContaining("Althing did not make it");
        assertThat(cluster.names()).containsExactly("Service/digits-v1");
    }

    @Test
    void a_reference_stays_text() throws Exception {
        String odd = "a\", privileged: true} $name\n";
        agent(READY, odd).install(Versions.digits("v1"));

        assertThat(cluster.get(Kind.DEPLOYMENT, "digits-v1").orElseThrow().at("/spec/template/spec/containers/0/image")
                .asString()).isEqualTo(odd);
    }

    @Test
    void a_template_without_a_workload_is_refused() {
        assertThatThrownBy(() -> Template.of("apiVersion: v1\nkind: Service"))
                .hasMessageContaining("a Deployment and a Service");
    }

    @Test
    void names_are_dns_labels_that_no_two_versions_share() {
        assertThat(Stream
                .of("a-b c", "a b-c", "A b", "a b", "a 1.0", "a 1-0", "7 x", "a_ x.",
                        "m".repeat(128) + " " + "v".repeat(64))
                .map(pair -> pair.split(" ", -1))
                .map(pair -> WorkloadNames.ofService(new ModelName(pair[0]), new VersionId(pair[1]), true)))
                .doesNotHaveDuplicates().allMatch(name -> name.matches("[a-z][a-z0-9-]{0,61}[a-z0-9]"));
    }

    @Test
    void a_key_opens_its_own_versions_files_only_and_no_damaged_one() throws Exception {
        ModelVersion version = Versions.digits("v1", "a/model");
        Map<Sha256, String> stored = Map.of(Sha256.of("a/model"), "a/model", Sha256.of("other"), "damaged");
        try (var files = new FileServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), false, new byte[32],
                digest -> new ByteArrayInputStream(stored.getOrDefault(digest, "").getBytes(UTF_8)))) {
            String own = "http://localhost:" + files.port() + "/" + files.offer(version) + "/";
            String other = "http://localhost:" + files.port() + "/" + files.offer(Versions.digits("v2", "other")) + "/";

            assertThat(fetch(own + Sha256.of("a/model"))).asString(UTF_8).isEqualTo("a/model");
            try (var zip = new ZipInputStream(new ByteArrayInputStream(fetch(own + FileServer.ARCHIVE)))) {
                assertThat(zip.getNextEntry()).hasToString("a/model");
                assertThat(zip.readAllBytes()).asString(UTF_8).isEqualTo("a/model");
            }
            assertThatThrownBy(() -> fetch(own + Sha256.of("other"))).isInstanceOf(FileNotFoundException.class);
            assertThatThrownBy(() -> fetch(other + FileServer.ARCHIVE)).isInstanceOf(IOException.class);
            files.withdraw(new VersionRef(DIGITS, version.version()));
            assertThatThrownBy(() -> fetch(own + FileServer.SUMS)).isInstanceOf(FileNotFoundException.class);
        }
    }

    @Test
    void agents_with_one_secret_have_one_key_for_tls_and_others_have_another() throws IOException {
        assertThat(pin("region")).isEqualTo(pin("region")).isNotEqualTo(pin("other"));
    }

    private static String pin(String secret) throws IOException {
        try (var files = new FileServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), true,
                secret.getBytes(UTF_8), _ -> InputStream.nullInputStream())) {
            return files.pin();
        }
    }

    private static byte[] fetch(String address) throws IOException {
        try (InputStream in = URI.create(address).toURL().openStream()) {
            return in.readAllBytes();
        }
    }
}
