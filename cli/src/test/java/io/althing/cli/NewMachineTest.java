package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.client.Endpoints;
import io.althing.client.Tokens;
import io.althing.files.Trees;
import io.althing.local.AgentHost;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.MachinePort;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.KeyFiles;
import io.althing.node.config.NodeConfig;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NewMachineTest {
    private static final Genesis.Member FRESH = new Genesis.Member(new NodeId("eu-2"), new Region("eu"),
            "127.0.0.3:24910");
    private final ClusterHome home;
    private final Path old;
    private final Path fresh;

    NewMachineTest(@TempDir Path town) {
        Althing.commandLine(List.of(), "cluster").setOut(new PrintWriter(new StringWriter())).execute("cluster", "init",
                town.toString(), "--cluster-id", "town", "--seed", "us-1.us@127.0.0.1:24900", "--seed",
                "eu-1.eu@127.0.0.2:24900");
        home = new ClusterHome(town.resolve("endpoints.json"));
        old = home.machine(new NodeId("eu-1"));
        fresh = home.machine(FRESH.node());
    }

    private NewMachine machine() throws Exception {
        return new NewMachine(home, FRESH, old, home.genesis().seeds().subList(0, 1));
    }

    @Test
    void a_replacement_has_its_own_identity_the_current_policy_and_the_operators_settings() throws Exception {
        Path config = old.resolve("node.json");
        Files.writeString(config, Files.readString(config).replaceFirst("\\{",
                "{webhooks: [{name: a, url: 'https://hook.example', secret: a.secret}, {name: b, url: 'https://hook.example', secret: /run/b.secret}],"));
        Files.writeString(old.resolve("a.secret"), "hush");
        List<String> notes = machine().asReplacement(List.of(KeyFiles.publicKey(home.key("eu"))),
                Optional.of("today".getBytes(StandardCharsets.UTF_8))).write();

        NodeConfig node = NodeConfig.read(fresh.resolve("node.json"));
        assertThat(home.owner(fresh)).isEqualTo(FRESH);
        assertThat(node.raft().join()).containsExactly("us-1.us@127.0.0.1:24900");
        assertThat(node.audit().cosigner().orElseThrow()).hasSameBinaryContentAs(home.key("eu.cosigner"));
        assertThat(node.webhooks().getFirst().secret().orElseThrow()).hasContent("hush");
        assertThat(notes).singleElement().asString().contains("/run/b.secret");
        assertThat(new NodeDirectory(fresh.resolve("tls")).identity().toString()).contains("eu-2");
        AgentConfig agent = AgentConfig.read(fresh.resolve("agent.json"));
        assertThat(agent.policy()).hasContent("today");
        assertThat(agent.api()).hasPort(24911);
    }

    @Test
    void an_outdated_key_writes_no_directory_and_a_further_node_gets_no_key_of_the_region() throws Exception {
        assertThatThrownBy(() -> machine().asReplacement(List.of("another"), Optional.empty()))
                .hasMessageContaining("althing region key eu");
        assertThat(fresh).doesNotExist();
        assertThat(machine().write()).isEmpty();
        assertThat(fresh).isDirectoryNotContaining("glob:**/agent.*");
        assertThat(fresh.resolve("keys")).isDirectoryNotContaining("glob:**/{region,cosigner}.key");
    }

    @Test
    void an_authority_whose_certificate_was_moved_away_still_issues() throws Exception {
        Files.delete(home.path().resolve("ca/authority.pem"));

        assertThat(machine().write()).isEmpty();
        assertThat(new NodeDirectory(fresh.resolve("tls")).identity().toString()).contains("eu-2");
    }

    @Test
    void a_certificate_that_every_caller_gets_is_named_when_it_moves_to_another_host() throws Exception {
        Path config = old.resolve("node.json");
        Files.writeString(config,
                Files.readString(config).replace("\"peers\"", "certificate: api.pem, key: api.key, peers"));
        Files.writeString(old.resolve("api.pem"), "for 127.0.0.2");
        Files.writeString(old.resolve("api.key"), "its key");

        assertThat(machine().write()).singleElement().asString().contains("api.pem", "127.0.0.3");
    }

    @Test
    void servers_on_the_machine_that_is_replaced_are_named_without_their_addresses() throws Exception {
        add("agent.json", "upstream: 'http://127.0.0.2:8000/$model', prometheus: {server: 'http://127.0.0.22:9090'}");
        add("node.json", "webhooks: [{name: a, url: 'http://127.0.0.2/hush'}]");

        assertThat(replace(FRESH.peer())).satisfiesExactly(
                note -> assertThat(note).contains("agent.json", "`upstream`", "127.0.0.2"),
                note -> assertThat(note).contains("node.json", "`url`").doesNotContain("hush"));
        Trees.delete(fresh);
        assertThat(replace("127.0.0.2:24910")).isEmpty();
        Trees.delete(fresh);
        assertThat(machine().write()).isEmpty();
    }

    @Test
    void an_agent_that_knows_its_node_by_another_name_is_not_left_with_the_old_one_in_silence() throws Exception {
        Path config = old.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replaceFirst("//[\\d.]+:24901", "//eu-1.invalid:24901"));

        assertThat(replace(FRESH.peer())).singleElement().asString().contains("`api`", "eu-1.invalid", "127.0.0.3");
    }

    @Test
    void the_certificate_of_a_gateway_is_named_when_it_moves_to_another_host() throws Exception {
        Path config = old.resolve("agent.json");
        Files.writeString(config,
                Files.readString(config).replace("\"proxy\"", "certificate: gateway.pem, key: gateway.key, proxy"));
        Files.writeString(old.resolve("gateway.pem"), "for 127.0.0.2");
        Files.writeString(old.resolve("gateway.key"), "its key");

        assertThat(replace(FRESH.peer())).singleElement().asString().contains("gateway.pem", "127.0.0.3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.2:24900", "127.0.0.3:24910"})
    void an_agent_that_runs_apart_moves_to_another_host_wherever_its_node_goes(String peer) throws Exception {
        AgentHost.parse("{node}-agent", "test").write(home.path());
        add("agent.json", "upstream: 'http://eu-1-agent:8000'");
        Path config = old.resolve("agent.json");
        Files.writeString(config,
                Files.readString(config).replace("\"127.0.0.2\"", "\"eu-1-agent\"").replace("\"proxy\"",
                        "certificate: gateway.pem, key: gateway.key, proxy"));
        Files.writeString(old.resolve("gateway.pem"), "for eu-1-agent");
        Files.writeString(old.resolve("gateway.key"), "its key");

        assertThat(replace(peer)).satisfiesExactly(note -> assertThat(note).contains("`upstream`", "eu-1-agent"),
                note -> assertThat(note).contains("gateway.pem", "eu-2-agent"));
        assertThat(AgentConfig.read(fresh.resolve("agent.json")).gateway().host()).isEqualTo("eu-2-agent");
    }

    @Test
    void an_agents_own_port_is_named_when_the_replacement_gets_the_usual_one() throws Exception {
        Path config = old.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replace("24903", "9100"));

        assertThat(replace(FRESH.peer())).singleElement().asString().contains("operations.port", "9100", "24913");
    }

    @Test
    void an_agents_own_ports_stay_at_the_same_address() throws Exception {
        Path config = old.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replace("24902", "8080").replace("24903", "9100"));

        assertThat(replace("127.0.0.2:24900")).isEmpty();
        AgentConfig agent = AgentConfig.read(fresh.resolve("agent.json"));
        assertThat(agent.gateway().port()).isEqualTo(8080);
        assertThat(agent.operations().orElseThrow().port()).isEqualTo(9100);
    }

    @Test
    void users_are_sent_to_the_gateway_that_the_operator_set_up() throws Exception {
        replace(FRESH.peer());
        assertThat(home.gateway(FRESH)).hasToString("http://127.0.0.3:24912");

        Path config = fresh.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replace("24912", "8443, certificate: a.pem, key: a.key"));
        assertThat(home.gateway(FRESH)).hasToString("https://127.0.0.3:8443");
    }

    @ParameterizedTest
    @CsvSource({"fd00::2, [fd00::2]", "'[fd00::2]', [fd00::2]", "::, 127.0.0.1", "'[::]', 127.0.0.1"})
    void a_new_regions_agent_dials_where_its_node_listens(String bound, String dialled) throws Exception {
        Path config = old.resolve("node.json");
        Files.writeString(config, Files.readString(config).replace("\"0.0.0.0\"", "\"" + bound + "\""));

        machine().asFirstOfRegion(new byte[0]).write();

        assertThat(AgentConfig.read(fresh.resolve("agent.json")).api()).hasHost(dialled);
    }

    @Test
    void a_port_that_is_bound_to_the_old_machines_ipv6_address_gets_the_new_one() throws Exception {
        machine().write();
        Path config = fresh.resolve("node.json");
        Files.writeString(config, Files.readString(config).replace("127.0.0.3", "[fd00::1]")
                .replace("\"0.0.0.0\"", "\"fd00::1\""));
        var next = new Genesis.Member(new NodeId("eu-3"), FRESH.region(), "[fd00::2]:24910");

        new NewMachine(home, next, fresh, home.genesis().seeds()).write();

        assertThat(NodeConfig.read(home.machine(next.node()).resolve("node.json")).api().host()).isEqualTo("fd00::2");
    }

    private void add(String name, String settings) throws Exception {
        Files.writeString(old.resolve(name), "{" + settings + "," + Files.readString(old.resolve(name)).substring(1));
    }

    private List<String> replace(String peer) throws Exception {
        return new NewMachine(home, new Genesis.Member(FRESH.node(), FRESH.region(), peer), old, home.genesis().seeds())
                .asReplacement(List.of(KeyFiles.publicKey(home.key("eu"))), Optional.empty()).write();
    }

    @Test
    void the_endpoints_follow_a_replacement() throws Exception {
        home.move(home.owner(old), FRESH, EnumSet.allOf(MachinePort.class));
        assertThat(Endpoints.read(home.endpoints()).regions()).extracting(region -> region.gateway().getAuthority())
                .containsExactly("127.0.0.3:24912", "127.0.0.1:24902");
    }

    @ParameterizedTest
    @CsvSource({"24902, 24902, 8443", "8080, 8080, 8443", "24902, 8080, 24912"})
    void the_endpoints_get_the_new_gateways_own_port_unless_they_name_a_proxy(String listed, String before, int after)
            throws Exception {
        Files.writeString(home.endpoints(), Files.readString(home.endpoints()).replace("24902", listed));
        Path config = old.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replace("24902", before));
        replace(FRESH.peer());
        config = fresh.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replace("24912", "8443"));

        home.move(home.owner(old), FRESH, EnumSet.allOf(MachinePort.class));

        assertThat(Endpoints.read(home.endpoints()).region("eu").gateway()).hasHost("127.0.0.3").hasPort(after);
    }

    @Test
    void the_endpoints_get_https_for_a_certificate_that_only_the_new_gateway_has() throws Exception {
        replace(FRESH.peer());
        Path config = fresh.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replace("24912", "8443, certificate: a.pem, key: a.key"));

        home.move(home.owner(old), FRESH, EnumSet.allOf(MachinePort.class));

        assertThat(Endpoints.read(home.endpoints()).region("eu").gateway()).hasToString("https://127.0.0.3:8443");
    }

    @Test
    void ports_that_are_bound_to_a_private_address_of_the_old_machine_are_named() throws Exception {
        Path config = old.resolve("node.json");
        Files.writeString(config, Files.readString(config).replace("0.0.0.0", "10.0.1.1"));

        assertThat(machine().write()).singleElement().asString().contains("10.0.1.1", "127.0.0.3");
    }

    @Test
    void a_setting_without_a_value_stays_so() throws Exception {
        Path config = old.resolve("node.json");
        Files.writeString(config, Files.readString(config).replace("\"keys/cosigner.key\"", "~, cold: ~"));
        machine().asReplacement(List.of(KeyFiles.publicKey(home.key("eu"))), Optional.empty()).write();
        assertThat(NodeConfig.read(fresh.resolve("node.json")).audit().cosigner()).isEmpty();
    }

    @Test
    void an_authority_that_the_other_machine_has_seen_replaced_issues_nothing(@TempDir Path elsewhere)
            throws Exception {
        CertificateAuthority.create(elsewhere, "town", CertificateAuthority.AUTHORITY_LIFE,
                CertificateAuthority.Sources.system()).renew(new NodeDirectory(old.resolve("tls")),
                        CertificateAuthority.NODE_LIFE);
        assertThatThrownBy(() -> machine().write()).hasMessageContaining("is outdated");
        assertThat(fresh).doesNotExist();
    }

    @Test
    void an_authority_that_is_newer_than_the_other_machines_directory_issues() throws Exception {
        var next = CertificateAuthority.open(home.path().resolve("ca"),
                new CertificateAuthority.Sources(InstantSource.offset(InstantSource.system(), Duration.ofMinutes(1)),
                        new SecureRandom()))
                .succeeded(CertificateAuthority.AUTHORITY_LIFE).alone();
        machine().write();
        assertThat(next.issued(new NodeDirectory(fresh.resolve("tls")).certificate())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void a_new_region_knows_the_people_of_a_token_file_that_was_saved_on_windows(String charset) throws Exception {
        Path digests = old.resolve("token-digests.json");
        Files.writeString(digests, "\ufeff" + Files.readString(digests), Charset.forName(charset));
        machine().asFirstOfRegion(new byte[0]).write();
        assertThat(fresh.resolve("token-digests.json")).content().contains("\"viewer\"");
    }

    @Test
    void a_new_region_gets_a_closed_gateway_and_tokens_of_its_own() throws Exception {
        Tokens before = Tokens.read(home.path().resolve("tokens.json"));
        machine().asFirstOfRegion(new byte[0]).write();

        Tokens after = Tokens.read(home.path().resolve("tokens.json"));
        for (String name : List.of("operations", "proxy")) {
            String token = Files.readString(fresh.resolve(name + ".token")).strip();
            assertThat(after.of(name + "-eu")).contains(token);
            assertThat(before.all()).doesNotContainValue(token);
        }
        assertThat(AgentConfig.read(fresh.resolve("agent.json")).gateway().host()).isEqualTo("127.0.0.3");
    }

    @Test
    void a_new_region_is_told_which_settings_of_the_other_agent_it_lacks() throws Exception {
        assertThat(machine().asFirstOfRegion(new byte[0]).write()).isEmpty();
        Trees.delete(fresh);
        Path config = old.resolve("agent.json");
        Files.writeString(config, Files.readString(config).replaceFirst("\\{", "{upstream: 'http://models', router: ~,")
                .replace("\"proxy\"", "timeoutSeconds: 30, \"proxy\"").replace("data/agent", "/srv/agent")
                .replace("\"127.0.0.2\"", "\"0.0.0.0\""));

        assertThat(machine().asFirstOfRegion(new byte[0]).write()).singleElement().asString()
                .contains("upstream", "gateway.timeoutSeconds", " data,", "gateway.host", config.toString())
                .doesNotContain("router", "gateway.port");
    }

    @Test
    void a_token_file_with_a_mistake_is_named() throws Exception {
        Path digests = Files.writeString(old.resolve("token-digests.json"), "{");
        assertThatThrownBy(() -> machine().asFirstOfRegion(new byte[0])).hasMessageContaining(digests.toString());
    }
}
