package io.althing.raft.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.codec.UnknownCommands;
import io.althing.raft.StoreCluster;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.raft.request.ProposeFailure;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.store.StoreFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member node may ask the leader to write. */
class ForwardedTest {
    private static final Codecs CODECS = Codecs.create();
    private static final Member SENDER = new Member(new NodeId("node-eu-west"), Town.EU, new HostPort("127.0.0.1", 1));

    private static Proposal by(Actor actor, Command command) {
        return new Proposal("id", actor, SENDER.node(), Optional.empty(), command);
    }

    private static Optional<String> objection(Proposal proposal) {
        return Forwarded.objection(CODECS.proposals(), CODECS.proposals().encode(proposal), SENDER);
    }

    private static Actor controller(String node) {
        return new Actor("controller@" + node, Actor.Kind.CONTROLLER, Optional.empty(),
                List.of(Actor.Role.CONTROLLER), "in-process", Optional.empty());
    }

    @Test
    void a_node_speaks_for_people_itself_and_its_own_regions_agents() {
        for (Actor actor : List.of(Town.OPERATOR, Town.ADMIN, Town.agent(Town.EU), Town.node(Town.EU),
                controller("node-eu-west"))) {
            assertThat(objection(by(actor, new Command.Tick(1)))).as(actor.id()).isEmpty();
        }
    }

    @Test
    void it_passes_on_heartbeats_and_signed_statements_of_any_agent_and_of_no_other_node() {
        for (Command command : List.of(new Command.SendHeartbeat(Town.US),
                new Command.ReportUnservable(Town.DIGITS, Town.US, 1, Town.V1, "no file", Town.signed(Town.US)))) {
            assertThat(objection(by(Town.agent(Town.US), command))).isEmpty();
            assertThat(objection(by(Town.node(Town.US), command))).isPresent();
        }
    }

    @Test
    void agents_and_nodes_of_other_regions_and_other_nodes_controllers_are_refused() {
        var homeless = new Actor("node-us-east", Actor.Kind.NODE, Optional.empty(), List.of(Actor.Role.NODE), "node",
                Optional.empty());
        var disguised = Town.person("olga", Actor.Role.CONTROLLER);
        for (Actor actor : List.of(Town.agent(Town.US), Town.node(Town.US), controller("node-us-east"), homeless,
                disguised)) {
            assertThat(objection(by(actor, new Command.Tick(1)))).as(actor.id()).get().asString()
                    .contains("cannot speak for '" + actor.id());
        }
    }

    @Test
    void what_names_another_node_is_no_request_unknown_or_out_of_bounds_stays_out_of_the_log() {
        Proposal usual = by(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", ""));
        var other = new Proposal("id", Town.OPERATOR, new NodeId("node-us-east"), Optional.empty(), usual.command());
        assertThat(objection(other)).get().asString().contains("names node node-us-east");
        assertThat(Forwarded.objection(CODECS.proposals(), new byte[]{1, 2, 3}, SENDER)).isPresent();
        assertThat(Forwarded.objection(CODECS.proposals(), UnknownCommands.insteadOf(usual), SENDER)).isPresent();
        assertThat(objection(by(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "x".repeat(5_000), ""))))
                .get().asString().contains("at most 4096 characters");
    }

    @Test
    void a_follower_that_speaks_for_another_region_is_refused_before_the_log(@TempDir Path dir) throws Exception {
        try (StoreCluster cluster = StoreCluster.formed(dir, Town.REGIONS)) {
            Region follower = Town.REGIONS.stream().filter(r -> !cluster.store(r).status().leads()).findFirst()
                    .orElseThrow();
            Region other = Town.REGIONS.stream().filter(r -> !r.equals(follower)).findFirst().orElseThrow();
            JraftStore store = cluster.store(follower);
            var forged = new Proposal("forged", Town.agent(other), store.status().node(), Optional.empty(),
                    new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, other));
            assertThat(store.propose(forged, Duration.ofSeconds(10))).failsWithin(Duration.ofSeconds(20))
                    .withThrowableThat().havingCause().isInstanceOfSatisfying(StoreFailure.class,
                            f -> assertThat(f.reason()).isEqualTo(StoreFailure.Reason.REFUSED));
            assertThat(store.raft().propose(new byte[]{1, 2, 3}, true, Duration.ofSeconds(10)))
                    .failsWithin(Duration.ofSeconds(20)).withThrowableThat().havingCause()
                    .isInstanceOf(ProposeFailure.Refused.class);
        }
    }
}
