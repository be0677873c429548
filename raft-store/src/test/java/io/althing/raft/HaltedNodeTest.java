package io.althing.raft;

import static io.althing.raft.RaftTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.registry.JraftStore;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.store.Ed25519Check;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HaltedNodeTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void a_node_that_halted_at_an_entry_goes_on_with_a_mended_build_on_the_same_data(@TempDir Path dir)
            throws Exception {
        try (StoreCluster cluster = StoreCluster.formed(dir, List.of(Town.AP))) {
            cluster.stop(Town.AP);
            cluster.check((key, statement, signature) -> {
                throw new StackOverflowError("played");
            });
            cluster.startAll();
            JraftStore store = cluster.store(Town.AP);
            var deadly = new Proposal("deadly", Town.agent(Town.AP), store.status().node(), Optional.empty(),
                    Papers.policy(Town.AP));
            assertThat(store.propose(deadly, PATIENCE)).failsWithin(Duration.ofSeconds(20));
            await("the node to halt", () -> cluster.fatal(Town.AP).isPresent());
            assertThat(cluster.fatal(Town.AP).orElseThrow().detail()).contains("could not be applied")
                    .contains("The data is intact").contains("start a newer build on the same data");

            cluster.stop(Town.AP);
            cluster.check(new Ed25519Check());
            cluster.startAll();
            JraftStore mended = cluster.store(Town.AP);
            assertThat(mended.propose(deadly, PATIENCE).get(20, TimeUnit.SECONDS).accepted())
                    .isFalse();
            var next = new Proposal("next", Town.OPERATOR, mended.status().node(), Optional.empty(),
                    new Command.CreateModel(Town.DIGITS, "", "olga"));
            assertThat(mended.propose(next, PATIENCE).get(20, TimeUnit.SECONDS).accepted())
                    .isTrue();
        }
    }
}
