package io.althing.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.node.NodeMain;
import io.althing.node.NodeSeams;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.GenesisFiles;
import io.althing.registry.values.Actor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeConfigTest {
    private static final String GOOD = """
            node: us-east-1
            region: us-east
            genesis: ../genesis.json
            data: data
            tokens: tokens.json
            raft: {listen: "127.0.0.1:7702"}
            api: {host: 127.0.0.1, port: 7700}
            audit: {log: ../keys/log.key}
            """;

    private final Path dir;

    NodeConfigTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void paths_are_relative_to_the_file_and_what_may_be_left_out_is_filled_in() throws Exception {
        NodeConfig config = NodeConfig.read(write(GOOD));
        assertThat(config.data()).isEqualTo(dir.resolve("data"));
        assertThat(config.raft().dial()).isEmpty();
        assertThat(config.audit().log()).isEqualTo(dir.resolve("../keys/log.key"));
        assertThat(config.audit().cosigner()).isEmpty();
    }

    @Test
    void peers_are_met_over_tls_with_the_files_beside_it_unless_plaintext_is_asked_for_by_name() throws Exception {
        NodeConfig config = NodeConfig.read(write(GOOD));
        assertThat(config.toPeers().plaintext()).isFalse();
        assertThatThrownBy(() -> config.toPeers().files()).isInstanceOf(ConfigException.class)
                .hasMessageContaining(dir.resolve("tls/node.pem").toString())
                .hasMessageContaining("althing certs issue");
        NodeConfig plain = NodeConfig.read(write(GOOD + "transport: {security: plaintext}\n"));
        assertThat(plain.toPeers().files()).isEmpty();
        Path contradictory = write(GOOD + "transport: {security: plaintext, key: k.pem}\n");
        assertThatThrownBy(() -> NodeConfig.read(contradictory)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("transport").hasMessageContaining("leave out one or the other");
    }

    @Test
    void the_hosts_of_a_certificate_are_whole_names_and_need_the_certificate() throws Exception {
        String hosts = GOOD.replace("port: 7700",
                "port: 7700, certificate: a.pem, key: a.key, certificateFor: ['HOST']");
        assertThat(NodeConfig.read(write(hosts.replace("HOST", "eu-1.example.com"))).api().certificateFor())
                .containsExactly("eu-1.example.com");
        for (String none : List.of("*.example.com", "10.0.0.1", "example.com:7701", "example.com.", "a..b", "")) {
            Path file = write(hosts.replace("HOST", none));
            assertThatThrownBy(() -> NodeConfig.read(file)).hasMessageContaining("whole host names");
        }
        Path alone = write(hosts.replace("certificate: a.pem, key: a.key, ", ""));
        assertThatThrownBy(() -> NodeConfig.read(alone)).hasMessageContaining("certificateFor needs certificate");
    }

    @Test
    void addresses_without_a_scheme_and_unusable_ports_are_faults_of_the_file() throws IOException {
        var faults = Map.of("peers: ['localhost:7701']", "must be an address",
                "openId: {issuer: town, audience: althing}", "must be an address",
                "peers: ['https://eu-1:77010']", "port must be a number up to 65535",
                "peers: ['https://[::1]:770l']", "api.peers",
                "peers: ['https://eu-1:770l']", "port must be a number up to 65535",
                "openId: {issuer: 'https://id.example.com', audience: ''}", "audience is empty",
                "loopback: 70000", "loopback must be 0 to 65535",
                "loopback: 7700", "a port of its own");
        for (var fault : faults.entrySet()) {
            Path file = write(GOOD.replace("port: 7700", "port: 7700, " + fault.getKey()));
            assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                    .hasMessageContaining(fault.getValue());
        }
        Path file = write(GOOD.replace("log.key", "log.key, witnesses: [{url: 'witness:80', vkey: a}]"));
        assertThatThrownBy(() -> NodeConfig.read(file)).hasMessageContaining("must be an address");
    }

    @Test
    void an_empty_claim_name_is_a_fault_of_the_file() throws IOException {
        for (String field : List.of("name", "groups")) {
            Path file = withSignOn(field + ": '', admins: [root]");
            assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                    .hasMessageContaining(field + " is empty");
        }
    }

    @Test
    void a_group_that_a_template_left_empty_gives_no_role() throws Exception {
        Path file = withSignOn("operators: ['', ml], approvers: [' '], admins: ['']");
        assertThat(NodeConfig.read(file).api().openId().orElseThrow().settings().roles()).isEqualTo(Map.of(
                Actor.Role.OPERATOR, List.of("ml"), Actor.Role.APPROVER, List.of(), Actor.Role.ADMIN, List.of()));
    }

    private Path withSignOn(String fields) throws IOException {
        return write(GOOD.replace("port: 7700",
                "port: 7700, openId: {issuer: 'https://id.example.com', audience: althing, " + fields + "}"));
    }

    @Test
    void a_region_in_capitals_is_a_fault_of_the_file() throws IOException {
        Path file = write(GOOD.replace("region: us-east", "region: US-East"));
        assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("'US-East' is not a region name");
    }

    @Test
    void an_unknown_field_is_named_with_its_path_and_the_known_ones() throws IOException {
        Path file = write(GOOD.replace("host: 127.0.0.1", "host: 127.0.0.1, prot: 1"));
        assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("api.prot")
                .hasMessageContaining("host, port, peers, token, anonymous");
    }

    @Test
    void values_to_which_yaml_gives_a_meaning_and_files_without_end_are_refused_with_advice() throws IOException {
        Path marked = write(GOOD + "transport: {key: @key}\n");
        assertThatThrownBy(() -> NodeConfig.read(marked)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("put the value that begins with @").hasMessageContaining("in quotes");
        for (String endless : List.of("[".repeat(100_000), "a: &a [*a]")) {
            Path file = write(endless);
            assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class);
        }
    }

    @Test
    void names_that_look_like_numbers_or_truth_values_need_no_quotes_and_json_may_be_indented_by_tabs()
            throws Exception {
        for (String name : List.of("1", "1.10", "true", "007")) {
            assertThat(NodeConfig.read(write(GOOD.replace("us-east-1", name))).node()).isEqualTo(name);
        }
        assertThat(NodeConfig.read(write("""
                {
                \t"node": "a", "region": "b", "genesis": "g", "data": "d", "tokens": "t",
                \t"raft": {"listen": "127.0.0.1:7702"},
                \t"api": {"host": "127.0.0.1", "port": 7700}, "audit": {"log": "l"}
                }
                """)).node()).isEqualTo("a");
    }

    @Test
    void a_missing_field_is_named() throws IOException {
        Path file = write(GOOD.replace("region: us-east\n", ""));
        assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("region");
    }

    @Test
    void a_port_that_is_none_is_named_with_its_bounds() throws IOException {
        Path file = write(GOOD.replace("7700}", "77000}"));
        assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("0 to 65535");
    }

    @Test
    void broken_yaml_is_named_with_its_line() throws IOException {
        Path file = write("node: a\nregion: [\n");
        assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("line 3");
    }

    @Test
    void a_missing_file_is_named() {
        assertThatThrownBy(() -> NodeConfig.read(dir.resolve("none.yaml"))).isInstanceOf(ConfigException.class)
                .hasMessageContaining("none.yaml");
    }

    private Path write(String text) throws IOException {
        return Files.writeString(dir.resolve("node.yaml"), text);
    }

    @Test
    void data_that_a_template_left_empty_or_that_only_a_shell_understands_is_refused() throws IOException {
        for (String data : List.of("", "~", "~althing/node", "$STATE_DIRECTORY/node", "${HOME}")) {
            Path file = write(GOOD.replace("data: data", "data: '" + data + "'"));
            assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("field 'data' is");
        }
    }

    @Test
    void a_cold_store_under_a_variable_is_refused() throws IOException {
        Path file = write(GOOD.replace("log.key}", "log.key, cold: {directory: $COLD/store, keep: 10}}"));
        assertThatThrownBy(() -> NodeConfig.read(file)).hasMessageContainingAll("audit.cold.directory", "whole path");
    }

    @Test
    void a_cold_store_that_a_template_left_empty_is_refused_unless_entries_were_moved_there() throws Exception {
        Path file = write(GOOD.replace("log.key}", "log.key, cold: {directory: '', keep: 10}}"));
        assertThatThrownBy(() -> NodeConfig.read(file)).hasMessageContaining("'audit.cold.directory' is empty");
        Files.createDirectories(dir.resolve("tile/entries"));
        assertThat(NodeConfig.read(file).audit().cold().orElseThrow().directory()).isEqualTo(dir);
    }

    @Test
    void a_seed_in_another_region_than_genesis_gives_it_is_refused() throws Exception {
        GenesisFiles.create("town", "example.com/town", List.of("us-east-1.eu-west@127.0.0.1:1")).write(dir);
        NodeConfig config = NodeConfig.read(write(GOOD.replace("../", "").replace("7700", "0")));
        assertThatThrownBy(() -> NodeMain.start(config, NodeSeams.none(), fatal -> {}))
                .isInstanceOf(ConfigException.class).hasMessageContainingAll("'region'", "us-east", "eu-west");
    }

    @Test
    void an_empty_host_is_refused() throws IOException {
        Path file = write(GOOD.replaceFirst("host: [^,]+", "host: ''"));
        assertThatThrownBy(() -> NodeConfig.read(file)).hasMessageContainingAll("field 'api'", "host is empty");
    }

    @Test
    void an_audience_of_eighteen_digits_needs_no_quotes() throws Exception {
        Path file = write(GOOD.replace("port: 7700",
                "port: 7700, openId: {issuer: 'https://id.example.com', audience: 283746501928374651}"));
        assertThat(NodeConfig.read(file).api().openId().orElseThrow().audience()).isEqualTo("283746501928374651");
    }

    @Test
    void a_cold_store_under_a_tilde_is_refused_unless_a_folder_of_that_name_is_in_use() throws Exception {
        Path file = write(GOOD.replace("log.key}", "log.key, cold: {directory: ~/cold, keep: 10}}"));
        assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("audit.cold.directory").hasMessageContaining("write the whole path");
        Path used = Files.createDirectories(dir.resolve("~/cold"));
        assertThat(NodeConfig.read(file).audit().cold().orElseThrow().directory()).isEqualTo(used);
    }

    @Test
    void a_cold_store_lies_beside_the_target_of_a_linked_configuration_unless_one_beside_the_link_is_in_use()
            throws Exception {
        Path link = Files.createSymbolicLink(dir.resolve("althing"), Files.createDirectories(dir.resolve("srv/conf")));
        Path file = Files.writeString(link.resolve("node.yaml"),
                GOOD.replace("log.key}", "log.key, cold: {directory: ../cold, keep: 10}}"));
        assertThat(NodeConfig.read(file).audit().cold().orElseThrow().directory())
                .isEqualTo(dir.toRealPath().resolve("srv/cold"));
        Path used = Files.createDirectories(dir.resolve("cold"));
        assertThat(NodeConfig.read(file).audit().cold().orElseThrow().directory()).isEqualTo(used);
    }

    @Test
    void a_file_that_is_empty_or_has_only_comments_is_refused() throws IOException {
        for (String text : List.of("", "\n", "# to be filled in\n", "---\n")) {
            Path file = write(text);
            assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                    .hasMessage(file + " is empty");
        }
    }

    @Test
    void a_control_character_is_named_with_its_line() throws IOException {
        Path file = write(GOOD + "\u001a");
        assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("line 9").hasMessageContaining("U+001A");
    }

    @Test
    void a_comment_as_editors_write_it_into_JSON_is_named() throws IOException {
        for (String comment : List.of("// ours", "/* ours */")) {
            Path file = write("{\n  " + comment + "\n  \"node\": \"us-1\"\n}\n");
            assertThatThrownBy(() -> NodeConfig.read(file)).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("begin the comment in line 2 with #");
        }
    }
}
