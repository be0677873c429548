package io.althing.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.node.process.ConfigException;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentConfigTest {
    private static final String GOOD = """
            region: eu-west
            api: http://127.0.0.1:7720
            token: agent.token
            key: region.key
            policy: policy.yaml
            data: agent
            gateway: {host: 127.0.0.1, port: 7721}
            """;

    @TempDir
    Path dir = Path.of("");

    private AgentConfig read(String text) throws Exception {
        Path file = dir.resolve("agent.yaml");
        Files.writeString(file, text);
        return AgentConfig.read(file);
    }

    private PrometheusSource.Settings prometheus(String fields) throws Exception {
        return read(GOOD + "prometheus: {" + fields + "}\n").prometheus().orElseThrow().settings();
    }

    @Test
    void paths_are_relative_to_the_file_and_the_gateway_counts_unless_prometheus_is_named() throws Exception {
        AgentConfig config = read(GOOD);
        assertThat(config.data()).isEqualTo(dir.resolve("agent"));
        assertThat(config.prometheus()).isEmpty();
    }

    @Test
    void a_configuration_that_powershell_wrote_reads_the_same() throws Exception {
        AgentConfig config = read(GOOD);
        Path file = dir.resolve("agent.yaml");
        Files.writeString(file, "\uFEFF" + GOOD.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
        assertThat(AgentConfig.read(file)).isEqualTo(config);
    }

    @Test
    void callers_wait_ten_seconds_or_as_long_as_the_file_says() throws Exception {
        assertThat(read(GOOD).gateway().timeout()).isEqualTo(Duration.ofSeconds(10));
        assertThat(read(GOOD.replace("7721", "7721, timeoutSeconds: 45")).gateway().timeout())
                .isEqualTo(Duration.ofSeconds(45));
        assertThatThrownBy(() -> read(GOOD.replace("7721", "7721, timeoutSeconds: 90")))
                .hasMessageContaining("field 'gateway'").hasMessageContaining("timeoutSeconds must be 1 to 60, not 90");
    }

    @Test
    void operations_may_have_the_port_of_the_gateway_only_on_another_host() throws Exception {
        String shared = GOOD + "operations: {port: 7721, token: operations.token}\n";
        assertThatThrownBy(() -> read(shared)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("operations.port needs a port of its own; 7721 is the gateway's");
        assertThat(read(shared.replace("127.0.0.1, port", "127.0.0.2, port")).operations()).isPresent();
        assertThat(read(shared.replace("7721", "0")).operations()).isPresent();
    }

    @Test
    void an_upstream_gets_64_requests_at_a_time_or_as_many_as_the_file_says() throws Exception {
        String upstream = GOOD + "upstream: http://mlserver:8080\n";
        assertThat(read(upstream).gatewaySettings().limits().upstreamRequests()).isEqualTo(64);
        assertThat(read(upstream + "upstreamRequests: 1").entries().getLast().upstreamRequests()).contains(1);
        for (int wrong : List.of(0, 65)) {
            assertThatThrownBy(() -> read(upstream + "upstreamRequests: " + wrong))
                    .hasMessageContaining("upstreamRequests must be 1 to 64, not " + wrong);
        }
        assertThatThrownBy(() -> read(GOOD + "upstreamRequests: 1")).hasMessageContaining("without upstream");
    }

    @Test
    void of_prometheus_only_the_server_must_be_named() throws Exception {
        assertThat(prometheus("server: 'http://127.0.0.1:9090'"))
                .isEqualTo(PrometheusSource.Settings.ofGateway(URI.create("http://127.0.0.1:9090")));
    }

    @Test
    void a_server_that_gets_its_samples_late_is_asked_for_an_earlier_time() throws Exception {
        String late = GOOD + "prometheus: {server: 'http://a:1', delaySeconds: 30}\n";
        assertThat(read(late).prometheus().orElseThrow().delay()).hasSeconds(30);
        assertThat(read(late.replace(", delaySeconds: 30", "")).prometheus().orElseThrow().delay()).isZero();
    }

    @Test
    void a_host_with_an_underscore_is_refused_for_that_reason() {
        for (String line : List.of("prometheus: {server: 'http://my_prometheus:9090'}",
                "upstream: http://triton_server:8000", "router: http://my_router/targets")) {
            assertThatThrownBy(() -> read(GOOD + line + "\n")).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("has an underscore").hasMessageContaining("a name with -");
        }
    }

    @Test
    void a_faulty_address_is_refused_without_its_login_or_path() {
        for (String address : List.of("http://chat_server/hooks/SECRET", "http://me:SECRET@chat_server/",
                "http://me:SECRET^@chat/", "http://chat/SECRET%")) {
            assertThatThrownBy(() -> read(GOOD + "router: '" + address + "'\n")).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("router").hasMessageNotContaining("SECRET");
        }
    }

    @Test
    void what_has_no_effect_beside_a_router_is_named() throws Exception {
        assertThat(read(GOOD + "router: http://splitter/targets\nupstream: http://triton:8000\nmodelMemory: 512\n")
                .withoutEffect()).containsExactly("upstream", "modelMemory");
        assertThat(read(GOOD + "upstream: http://triton:8000\n").withoutEffect()).isEmpty();
    }

    @Test
    void an_upstream_with_a_port_for_a_command_is_refused_without_one() {
        assertThatThrownBy(() -> read(GOOD + "upstream: http://127.0.0.1:$port\n")).isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("upstream", "$port", "command");
    }

    @Test
    void own_requests_beside_the_default_errors_are_noticed() throws Exception {
        String own = GOOD + "prometheus:\n  server: http://127.0.0.1:9090\n";
        String requests = "  requests: r{track=\"$arm\"}\n";
        assertThat(read(own + requests).entries().getLast().mayMissErrors()).isTrue();
        assertThat(read(own + requests + "  errors: e{track=\"$arm\"}\n").entries().getLast().mayMissErrors())
                .isFalse();
        assertThat(read(own).entries().getLast().mayMissErrors()).isFalse();
    }

    @Test
    void the_examples_for_argo_rollouts_and_for_queries_are_read() throws Exception {
        String entry = Files.readString(Path.of("../docs/guides/argo-flagger.md")).split("```(yaml)?", 3)[1];
        String queries = Files.readString(Path.of("../docs/guides/metric-sources.md")).split("```yaml\n(?=  queries)",
                2)[1]
                .split("```", 2)[0];
        BackendConfig read = read(GOOD + entry + queries.indent(4)).entries().getFirst();
        assertThat(read.verdicts().orElseThrow().token()).isEqualTo(dir.resolve("verdicts.token"));
        assertThat(read.steered()).isEqualTo(read.verdicts());
        assertThat(read.prometheus().orElseThrow().settings().millis()).isTrue();
        assertThat(read.prometheus().orElseThrow().settings().queries()).containsOnlyKeys("first_token", "cut_off",
                "cache_full");
    }

    @Test
    void every_question_and_the_patience_may_be_ones_own() throws Exception {
        PrometheusSource.Settings settings = prometheus("""
                server: 'https://metrics.example/prometheus', requests: 'r{track="$arm"}', errors: 'e{track="$arm"}',
                latency: 'l_bucket{track="$arm"}', timeoutSeconds: 2""");
        assertThat(settings.requests()).isEqualTo("r{track=\"$arm\"}");
        assertThat(settings.errors()).isEqualTo("e{track=\"$arm\"}");
        assertThat(settings.latency()).isEqualTo("l_bucket{track=\"$arm\"}");
        assertThat(settings.timeout()).isEqualTo(Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            requests: up | field 'prometheus.server' | server
            server: 'localhost:9090' | field 'prometheus' | such as http://127.0.0.1:9090
            server: 'http://a:1', errors: up | field 'prometheus' | errors must contain $arm, which becomes canary or stable
            server: 'http://a:1', timeoutSeconds: 0 | field 'prometheus' | timeoutSeconds must be 1 to 60, not 0
            server: 'http://a:1', delaySeconds: -1 | field 'prometheus' | delaySeconds must be 0 to 300, not -1
            server: 'http://a:1', latencies: up | 'prometheus.latencies' | server, requests, errors, latency, timeoutSeconds, headers
            server: 'http://ann:secret@a:1' | field 'prometheus' | server must not contain a password
            """)
    void a_mistake_is_named_with_field_and_remedy(String fields, String field, String remedy) {
        assertThatThrownBy(() -> prometheus(fields)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("agent.yaml").hasMessageContaining(field).hasMessageContaining(remedy);
    }

    @Test
    void an_emoji_may_stand_at_any_place() throws Exception {
        for (String comment : List.of("#", "# ")) {
            assertThat(read(comment + "🚀".repeat(1_200) + "\n" + GOOD)).isEqualTo(read(GOOD));
        }
    }

    @Test
    void json_that_is_indented_with_tabs_reads_the_same() throws Exception {
        String json = "{\n" + GOOD.replace("{host: 127.0.0.1, port: 7721}", "GATEWAY")
                .replaceAll("(\\w+): (.*)\n", "\t\"$1\":\t\"$2\",\n")
                .replace("\"GATEWAY\",", "{\n\t\t\"host\": \"127.0.0.1\", \"port\": 7721}") + "}\n";
        assertThat(read(json)).isEqualTo(read(GOOD));
    }

    @Test
    void a_tilde_is_no_value_unless_it_is_in_quotes() throws Exception {
        assertThat(read(GOOD + "upstream: ~\n")).isEqualTo(read(GOOD));
        assertThat(read(GOOD.replace("policy: policy.yaml", "policy: '~'")).policy()).isEqualTo(dir.resolve("~"));
    }

    @Test
    void a_router_that_is_no_address_is_refused_with_its_name() {
        for (String line : List.of("router: localhost:9000", "router: ''")) {
            assertThatThrownBy(() -> read(GOOD + line + "\n")).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("router must be").hasMessageContaining("http://");
        }
    }

    @Test
    void an_address_without_a_valid_host_is_refused_without_its_login() {
        for (String address : List.of("http://:9000", "http://splitter..internal", "http://me:p@SECRET@splitter")) {
            assertThatThrownBy(() -> read(GOOD + "router: '" + address + "'\n")).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("router has no valid host").hasMessageNotContaining("SECRET");
        }
    }

    @Test
    void a_command_keeps_the_words_that_mean_no_value_elsewhere() throws Exception {
        AgentConfig config = read(GOOD + "upstream: http://127.0.0.1:$port\nrouter: null\nname:\n"
                + "command: [serve, --log, null, --home, ~, --port, $port]\n");

        assertThat(config.command()).contains(List.of("serve", "--log", "null", "--home", "~", "--port", "$port"));
        assertThat(config.router()).isEmpty();
        assertThat(config.name()).isEmpty();
    }

    @Test
    void a_region_in_capitals_is_a_fault_of_the_file() {
        assertThatThrownBy(() -> read(GOOD.replace("eu-west", "EU-West"))).isInstanceOf(ConfigException.class)
                .hasMessageContaining("'EU-West' is not a region name");
    }

    @Test
    void a_tilde_for_the_home_directory_is_refused_unless_data_lie_in_a_folder_of_that_name() throws Exception {
        String text = GOOD.replace("data: agent", "data: ~/x");
        Path folder = Files.createDirectories(dir.resolve("~/x"));
        assertThatThrownBy(() -> read(text)).hasMessageContainingAll("field 'data' is '~/x'", "write the whole path");

        Files.writeString(folder.resolve("journal"), "");
        assertThat(read(text).data()).isEqualTo(folder);
    }

    @Test
    void an_empty_data_field_stays_valid_where_the_journal_lies_beside_the_file() throws Exception {
        String text = GOOD.replace("data: agent", "data: ''");
        assertThatThrownBy(() -> read(text)).hasMessageContaining("field 'data' is empty");

        Files.writeString(dir.resolve("journal"), "");
        assertThat(read(text).data()).isEqualTo(dir);
    }

    @Test
    void an_empty_host_is_refused() {
        assertThatThrownBy(() -> read(GOOD.replaceFirst("host: [^,]+", "host: ''")))
                .hasMessageContainingAll("field 'gateway'", "host is empty");
        assertThatThrownBy(() -> read(GOOD + "operations: {host: '', port: 7703, token: t}\n"))
                .hasMessageContainingAll("field 'operations'", "host is empty");
    }
}
