package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.GitIgnore;
import io.althing.client.Tokens;
import io.althing.local.ClusterHome;
import io.althing.local.KeptTokens;
import io.althing.local.MachineFiles;
import io.althing.local.NewMachine;
import io.althing.node.MachinePort;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.KeyFiles;
import io.althing.node.config.NodeConfig;
import io.althing.node.trust.GenesisFiles;
import io.althing.policy.PolicyFile;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.security.TokenFile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ClusterInitTest {
    private final StringWriter out = new StringWriter();

    private int init(Path directory, String... seeds) {
        var arguments = new java.util.ArrayList<>(
                List.of("cluster", "init", directory.toString(), "--cluster-id", "town"));
        for (String seed : seeds) {
            arguments.addAll(List.of("--seed", seed));
        }
        CommandLine line = Althing.commandLine(List.of(), arguments.toArray(String[]::new));
        line.setOut(new PrintWriter(out));
        return line.execute(arguments.toArray(String[]::new));
    }

    private int initWithAgentsAt(String host, Path directory) {
        String[] arguments = {"cluster", "init", directory.toString(), "--cluster-id", "town", "--agent-host", host,
                "--seed", "us-1.us-east@us.example.com:7700", "--seed", "eu-1.eu-west@eu.example.com:8800"};
        return Althing.commandLine(List.of(), arguments).setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
                .execute(arguments);
    }

    @Test
    void an_agent_apart_from_its_node_asks_it_at_its_address_and_can_be_reached(@TempDir Path town) throws Exception {
        assertThat(initWithAgentsAt("{node}-agent", town)).isEqualTo(ExitCode.OK);

        AgentConfig agent = AgentConfig.read(town.resolve("machines/eu-1/agent.json"));
        assertThat(agent.api()).isEqualTo(URI.create("https://eu.example.com:8801"));
        assertThat(agent.operations().orElseThrow().host()).contains("0.0.0.0");
        assertThat(town.resolve("endpoints.json")).content().contains("https://eu-1-agent:8802");
    }

    @Test
    void a_gateway_is_for_its_own_machine_unless_asked(@TempDir Path town) throws Exception {
        init(town, "eu-1.eu-west@10.0.1.1:7700");

        AgentConfig agent = AgentConfig.read(town.resolve("machines/eu-1/agent.json"));
        assertThat(agent.gateway().host()).isEqualTo("127.0.0.1");
        assertThat(agent.operations().orElseThrow().host()).isEmpty();
        assertThat(Files.getPosixFilePermissions(town.resolve("machines/eu-1/node.json")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void open_ports_have_a_certificate_that_is_no_nodes_and_is_renewed_with_the_nodes(@TempDir Path town)
            throws Exception {
        initWithAgentsAt("{node}-agent", town);
        AgentConfig agent = AgentConfig.read(town.resolve("machines/eu-1/agent.json"));
        Path file = agent.gateway().certificate().orElseThrow();
        X509Certificate first = PemFiles.certificates(file).getFirst();

        var authority = CertificateAuthority.open(town.resolve("ca"), CertificateAuthority.Sources.system())
                .succeeded(CertificateAuthority.AUTHORITY_LIFE);
        authority.renew(new NodeDirectory(town.resolve("machines/eu-1/tls")), CertificateAuthority.NODE_LIFE);

        X509Certificate renewed = PemFiles.certificates(file).getFirst();
        assertThat(agent.operations().orElseThrow().certificate()).contains(file);
        assertThat(authority.issued(renewed)).isTrue();
        assertThat(List.of(first, renewed)).allSatisfy(certificate -> {
            assertThat(PeerIdentity.of(certificate)).isEmpty();
            assertThat(certificate.getSubjectAlternativeNames().toString()).contains("eu-1-agent", "eu-1-operations");
        });
    }

    @Test
    void no_two_regions_share_a_token_of_their_gateways(@TempDir Path town) throws Exception {
        init(town, "eu-1.eu-west@10.0.1.1:7700", "us-1.us-east@10.0.0.1:7700");

        Tokens tokens = Tokens.read(town.resolve("tokens.json"));
        for (String name : List.of("proxy", "operations")) {
            assertThat(town.resolve("machines/eu-1/" + name + ".token")).hasContent(tokens.of(name).orElseThrow())
                    .hasContent(tokens.of(name + "-eu-west").orElseThrow());
            assertThat(town.resolve("machines/us-1/" + name + ".token"))
                    .hasContent(tokens.of(name + "-us-east").orElseThrow());
            assertThat(tokens.of(name + "-us-east")).isNotEqualTo(tokens.of(name));
        }
    }

    @Test
    void machines_that_join_later_have_their_agents_apart_too(@TempDir Path town) throws Exception {
        initWithAgentsAt("{node}-agent", town);
        var home = new ClusterHome(town.resolve("endpoints.json"));
        Path old = home.machine(new NodeId("eu-1"));
        var added = new Genesis.Member(new NodeId("sa-1"), new Region("sa-east"), "sa.example.com:7700");

        home.move(home.owner(old),
                new Genesis.Member(new NodeId("eu-2"), new Region("eu-west"), "eu2.example.com:7700"),
                EnumSet.allOf(MachinePort.class));
        home.list(added);
        KeyFiles.create(home.key("sa-east"));
        List<String> notes = new NewMachine(home, added, old, home.genesis().seeds()).asFirstOfRegion(new byte[0])
                .write();

        assertThat(home.endpoints()).content().contains("https://eu2.example.com:7701", "https://eu-2-agent:7702",
                "https://sa.example.com:7701", "https://sa-1-agent:7702");
        assertThat(PemFiles.certificates(home.machine(added.node()).resolve("tls/agent.pem")).getFirst()
                .getSubjectAlternativeNames().toString()).contains("sa-1-agent");
        assertThat(AgentConfig.read(home.machine(added.node()).resolve("agent.json")).api())
                .isEqualTo(URI.create("https://sa.example.com:7701"));
        assertThat(notes).isEmpty();
    }

    @Test
    void an_agent_host_that_cannot_be_one_is_refused_before_anything_is_written(@TempDir Path town) {
        for (String host : List.of("", "agent", "{node}:7702", "http://{node}", "{region}-{node}")) {
            assertThat(initWithAgentsAt(host, town)).as(host).isEqualTo(ExitCode.USAGE);
        }
        assertThat(town).isEmptyDirectory();
    }

    @Test
    void each_machine_gets_a_directory_that_needs_nothing_else(@TempDir Path parent) throws Exception {
        Path town = parent.resolve("town");
        assertThat(init(town, "us-1.us-east@10.0.0.1:7700", "us-2.us-east@10.0.0.2:7700", "eu-1.eu-west@10.0.1.1:7700"))
                .isEqualTo(ExitCode.OK);
        Path moved = Files.move(town.resolve("machines/eu-1"), parent.resolve("etc"));

        NodeConfig node = NodeConfig.read(moved.resolve("node.json"));
        assertThat(GenesisFiles.read(node.genesis()).regionKeys()).hasSize(2);
        assertThat(node.audit().cosigner().orElseThrow()).exists();
        assertThat(node.api().peers()).containsExactly(URI.create("https://10.0.0.1:7701"),
                URI.create("https://10.0.0.2:7701"));
        AgentConfig agent = AgentConfig.read(moved.resolve("agent.json"));
        String token = Files.readString(agent.token()).strip();
        assertThat(new TokenFile(node.tokens(), new Region(node.region()), InstantSource.system())
                .authenticate(Optional.of("Bearer " + token))
                .toString())
                .contains("agent-eu-west");
        assertThat(PolicyFile.read(agent.policy())).isInstanceOf(PolicyFile.Result.ForRegion.class);
        assertThat(moved.resolve("tls/node.key")).exists();
    }

    @Test
    void a_restore_keeps_the_token_that_an_agent_shows_and_nothing_else_of_its_file(@TempDir Path parent)
            throws Exception {
        Path town = parent.resolve("town");
        init(town, "eu-1.eu-west@10.0.1.1:7700");
        Path machine = town.resolve("machines/eu-1");
        Files.writeString(machine.resolve("agent.token"), "# the agent of eu-west\nnext\nformer\n");
        var members = GenesisFiles.read(machine.resolve("genesis.json")).seeds();
        Tokens first = Tokens.read(town.resolve("tokens.json"));
        assertThat(KeptTokens.withAgents(first, town, members).of("agent-eu-west")).contains("next");

        Files.writeString(machine.resolve("agent.token"), "\n");
        assertThat(KeptTokens.withAgents(first, town, members).all()).containsAllEntriesOf(first.all());
    }

    @Test
    void a_restore_keeps_the_replaced_tokens_of_a_gateway_in_its_region(@TempDir Path parent) throws Exception {
        Path town = parent.resolve("town");
        init(town, "eu-1.eu-west@10.0.1.1:7700", "us-1.us-east@10.0.0.1:7700");
        Files.writeString(town.resolve("machines/eu-1/operations.token"), "replaced\n");
        Files.writeString(town.resolve("machines/eu-1/proxy.token"), "# both are in use\nformer\nnext\n");
        Files.delete(town.resolve("machines/us-1/proxy.token"));
        Path restored = parent.resolve("town-2");
        init(restored, "eu-2.eu-west@10.0.1.1:7700", "us-2.us-east@10.0.0.1:7700");
        Tokens first = Tokens.read(town.resolve("tokens.json"));

        KeptTokens.write(new MachineFiles(restored, GenesisFiles.read(restored.resolve("genesis.json"))),
                KeptTokens.withAgents(first, town, GenesisFiles.read(town.resolve("genesis.json")).seeds()));

        assertThat(restored.resolve("machines/eu-2/operations.token")).hasContent("replaced");
        assertThat(restored.resolve("machines/eu-2/proxy.token")).hasContent("former\nnext");
        assertThat(restored.resolve("machines/us-2/operations.token"))
                .hasContent(first.of("operations-us-east").orElseThrow());
        assertThat(restored.resolve("machines/us-2/proxy.token")).hasContent(first.of("proxy-us-east").orElseThrow());
        assertThat(Tokens.read(restored.resolve("tokens.json")).all())
                .containsEntry("operations-eu-west", "replaced").containsEntry("operations", "replaced")
                .containsEntry("admin", first.of("admin").orElseThrow());
    }

    @Test
    void the_sample_configuration_of_prometheus_asks_where_such_a_machine_answers(@TempDir Path parent)
            throws Exception {
        Path town = parent.resolve("town");
        init(town, "us-1.us-east@10.0.0.1:7700");
        NodeConfig node = NodeConfig.read(town.resolve("machines/us-1/node.json"));
        AgentConfig agent = AgentConfig.read(town.resolve("machines/us-1/agent.json"));
        assertThat(Files.readString(Path.of("../deploy/monitoring/prometheus.yml")))
                .contains("\"127.0.0.1:" + node.api().port() + "\"")
                .contains("\"127.0.0.1:" + agent.operations().orElseThrow().address().port() + "\"");
    }

    @Test
    void a_second_node_of_a_region_has_no_agent_and_does_not_cosign(@TempDir Path parent) {
        Path town = parent.resolve("town");
        init(town, "us-1.us-east@10.0.0.1:7700", "us-2.us-east@10.0.0.2:7700");
        assertThat(town.resolve("machines/us-2")).isDirectoryNotContaining("glob:**/agent.*")
                .isDirectoryNotContaining("glob:**/policy.yaml");
        assertThat(town.resolve("machines/us-2/keys")).isDirectoryNotContaining("glob:**/{region,cosigner}.key");
    }

    @Test
    void people_find_the_cluster_and_their_tokens(@TempDir Path parent) {
        Path town = parent.resolve("town");
        init(town, "us-1.us-east@10.0.0.1:7700");
        assertThat(Endpoints.read(town.resolve("endpoints.json")).region("us-east").api())
                .isEqualTo(URI.create("https://10.0.0.1:7701"));
        assertThat(Tokens.read(town.resolve("tokens.json")).all()).containsKeys("admin", "operator", "approver-1");
        assertThat(PolicyFile.read(town.resolve("global.yaml"))).isInstanceOf(PolicyFile.Result.ForAll.class);
        assertThat(out.toString()).contains("machines/NODE/", "policy propose");
    }

    @Test
    void the_keys_that_are_copied_for_a_machine_stay_out_of_git_too(@TempDir Path directory) throws Exception {
        init(directory, "us-1.us-east@10.0.0.1:7700");
        assertThat(directory.resolve("machines/us-1/keys/.gitignore")).content().contains("/log.key", "/region.key",
                "/cosigner.key");
    }

    @Test
    void an_ignore_file_without_a_last_line_end_keeps_its_last_rule_too(@TempDir Path directory) throws Exception {
        Path ignore = Files.writeString(directory.resolve(".gitignore"), ".env");
        GitIgnore.file(directory.resolve("new.key"));
        assertThat(Files.readAllLines(ignore)).containsExactly(".env", "/new.key");
    }

    @Test
    void who_has_an_own_pki_is_told_where_commands_need_its_authorities_too(@TempDir Path directory) throws Exception {
        Althing.commandLine(List.of(), "cluster").setOut(new PrintWriter(out)).execute("cluster", "init",
                directory.toString(), "--cluster-id", "town", "--seed", "us-1.us-east@10.0.0.1:7700", "--own-pki");
        assertThat(out.toString()).contains("\ngive each node",
                Endpoints.read(directory.resolve("endpoints.json")).authorities().orElseThrow());
    }

    @Test
    void addresses_at_which_no_cluster_can_form_are_refused_before_anything_is_written(@TempDir Path town) {
        assertThat(init(town, "us-1.us-east@127.0.0.1:7700", "eu-1.eu-west@127.0.0.1:7703")).isEqualTo(ExitCode.USAGE);
        assertThat(init(town, "us-1.us-east@0.0.0.0:7700", "eu-1.eu-west@10.0.1.1:7700")).isEqualTo(ExitCode.USAGE);
        assertThat(town).isEmptyDirectory();
    }

    @Test
    void an_origin_that_cannot_name_a_key_leaves_nothing_in_the_way_of_the_next_try(@TempDir Path empty) {
        assertThat(Althing.commandLine(List.of(), "cluster").setErr(new PrintWriter(new StringWriter())).execute(
                "cluster", "init", empty.toString(), "--cluster-id", "town", "--origin", "our log", "--seed",
                "a.us@127.0.0.1:7700")).isEqualTo(ExitCode.USAGE);
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void an_id_with_which_no_node_starts_is_refused_before_anything_is_written(@TempDir Path empty) {
        var err = new StringWriter();
        assertThat(Althing.commandLine(List.of(), "cluster").setErr(new PrintWriter(err)).execute("cluster", "init",
                empty.toString(), "--cluster-id", "models.example.com", "--seed", "a.us@127.0.0.1:7700"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("--cluster-id", "letters, digits, dashes or underscores");
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void an_address_that_lacks_a_number_is_refused_before_anything_is_written(@TempDir Path town) {
        assertThat(init(town, "us-1.us-east@10.0.1:7700")).isEqualTo(ExitCode.USAGE);
        assertThat(town).isEmptyDirectory();
    }
}
