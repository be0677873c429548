package io.althing.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.registry.Papers;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.store.Consistency;
import io.althing.store.MemoryStore;
import io.althing.web.Peers;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetsTest {
    private static final Sha256 OLD = Sha256.of("old");
    private static final Sha256 NEW = Sha256.of("new");

    private final Town town = Town.serving();

    @Test
    void the_active_policy_keeps_its_recorded_requests_until_another_is_agreed() {
        town.agrees(trying(OLD));
        town.proposes(trying(NEW));
        assertThat(Datasets.named(town.state())).containsExactlyInAnyOrder(OLD, NEW);
    }

    @Test
    void a_rollout_keeps_the_recorded_requests_of_its_policy_until_it_ends() {
        town.agrees(trying(OLD));
        RolloutId rollout = town.rollout(Town.V2);
        town.agrees(trying(NEW));
        assertThat(Datasets.named(town.state())).containsExactlyInAnyOrder(OLD, NEW);
        town.does(Town.OPERATOR, new Command.AbortRollout(rollout, "enough"));
        assertThat(Datasets.named(town.state())).containsExactly(NEW);
    }

    @Test
    void recorded_requests_that_no_policy_names_any_more_are_not_sought(@TempDir Path data) throws Exception {
        var node = new NodeId("node-ap-south");
        try (var registry = new MemoryStore(node, new Registry((key, statement, signature) -> true), Codecs.create(),
                InstantSource.system());
                var client = Peers.none().client(Duration.ofSeconds(1))) {
            BiConsumer<Actor, Command> propose = (actor, command) -> registry.propose(
                    new Proposal(Sha256.of(command.toString()).value(), actor, node, Optional.empty(), command),
                    Duration.ofSeconds(5)).join();
            var confirmation = new Confirmation(registry, new ArtifactStore(data, ArtifactStore.Limits.leaving(0)),
                    new Confirmation.Reporter(Town.AP, node),
                    new ArtifactSources(client, Peers.none(), Duration.ofSeconds(1)));
            propose.accept(Town.node(Town.AP), new Command.FormCluster(Town.genesis()));
            propose.accept(Town.agent(Town.AP), Papers.policy(trying(OLD)));
            assertThat(confirmation.fetch(OLD)).as("done").isFalse();

            long revision = registry.read(new Consistency.Local(), state -> state.all(Table.REGION_POLICIES, "")).join()
                    .value().getFirst().revision();
            propose.accept(Town.agent(Town.AP), Papers.policy(trying(NEW), revision));
            assertThat(confirmation.fetch(OLD)).as("done after the correction").isTrue();
        }
    }

    private static RegionPolicy trying(Sha256 dataset) {
        return Papers.regionPolicy(Town.AP).with(new RegionPolicy.Validation(dataset,
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9")))));
    }
}
