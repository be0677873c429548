package io.althing.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.FakeLink;
import io.althing.agent.StubNode;
import io.althing.agent.World;
import io.althing.codec.RecordJson;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.VersionId;
import io.althing.time.Poll;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent's link while its own node fails. */
@Timeout(60)
class FailoverTest {
    private static final VersionId V1 = new VersionId("v1");

    private final Path directory;
    private final World world;
    private final RecordJson json;
    private final FakeLink behindOwn;
    private final StubNode own;
    private final StubNode other;

    /** A run of the agent's process. */
    private record Run(KnownNodes nodes, KeptRegistry kept, HttpRegistryLink link) implements AutoCloseable {
        boolean uses(StubNode node) {
            return link.node().addresses().equals(List.of(node.address()));
        }

        boolean hearsQuorum() {
            return link.view(RegistryLink.Freshness.LINEARIZABLE).join().held().isPresent();
        }

        @Override
        public void close() {
            link.close();
            kept.close();
            nodes.close();
        }
    }

    FailoverTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        world = new World(directory).serving();
        json = world.codecs().json();
        behindOwn = new FakeLink(world.store(), World.EU);
        other = StubNode.ofAnotherRegion(new FakeLink(world.store(), World.EU), json);
        own = new StubNode(behindOwn, json);
        own.names(other.address());
    }

    @AfterEach
    void close() {
        own.close();
        other.close();
        world.close();
    }

    private Run start(URI api, Optional<List<URI>> others) {
        var nodes = new KnownNodes(
                new KnownNodes.Settings(new Peers(List.of(api), Optional.of(SharedSecret.of("secret")),
                        Optional.empty()), others, World.EU, world.signer(World.EU)::sign),
                directory.resolve("nodes"), json);
        var kept = new KeptRegistry(directory.resolve("registry"), json);
        return new Run(nodes, kept, new HttpRegistryLink(nodes, kept, Duration.ofSeconds(30), json));
    }

    private Run start() {
        return start(own.address(), Optional.empty());
    }

    private Run started() throws InterruptedException {
        Run run = start();
        until(() -> run.nodes().all().contains(other.address()));
        return run;
    }

    private static void until(BooleanSupplier holds) throws InterruptedException {
        Poll.every(Duration.ofMillis(20)).until(holds::getAsBoolean);
    }

    @Test
    void an_agent_at_rest_hears_of_changes_through_another_node_once_its_own_has_ended() throws Exception {
        try (Run run = started()) {
            var woken = new Semaphore(0);
            run.link().onEvent(woken::release);
            own.close();

            until(() -> other.listeners() > 0);

            assertThat(woken.tryAcquire(10, TimeUnit.SECONDS)).isTrue();
            assertThat(run.hearsQuorum()).isTrue();
        }
    }

    @Test
    void a_read_does_not_wait_for_a_node_that_hangs() throws Exception {
        try (Run run = started()) {
            behindOwn.now(FakeLink.Trouble.QUORUM_FAR);

            assertThat(run.hearsQuorum()).isTrue();
            assertThat(run.uses(other)).isTrue();
        }
    }

    @Test
    void it_leaves_a_node_without_a_quorum_and_returns_with_the_quorum() throws Exception {
        try (Run run = started()) {
            behindOwn.now(FakeLink.Trouble.CUT);
            until(run::hearsQuorum);
            assertThat(run.uses(other)).isTrue();

            behindOwn.now(FakeLink.Trouble.NONE);
            until(() -> run.uses(own));
            assertThat(run.hearsQuorum()).isTrue();
        }
    }

    @Test
    void it_finds_the_others_after_a_restart_without_its_node() throws Exception {
        started().close();
        own.close();

        try (Run run = start()) {
            until(run::hearsQuorum);
            assertThat(run.uses(other)).isTrue();
        }
    }

    @Test
    void the_configuration_decides_over_what_was_learned() throws Exception {
        started().close();
        own.close();

        try (Run run = start(own.address(), Optional.of(List.of()))) {
            assertThat(run.nodes().all()).containsExactly(own.address());
        }
        URI elsewhere = own.address().resolve("/moved");
        try (Run run = start(elsewhere, Optional.empty())) {
            assertThat(run.nodes().all()).containsExactly(elsewhere);
        }
    }

    @Test
    void the_last_view_and_its_versions_outlast_a_restart_without_any_node() throws Exception {
        RegionView view;
        try (Run run = start()) {
            view = run.link().view(RegistryLink.Freshness.LOCAL).join().held().orElseThrow();
            run.link().version(World.DIGITS, V1).join();
        }
        own.close();
        other.close();

        try (Run run = start()) {
            assertThat(run.link().lastView()).contains(view);
            assertThat(run.link().version(World.DIGITS, V1).join().held()).isPresent();
            assertThat(run.link().version(World.DIGITS, World.V2).join().held()).isEmpty();
            assertThat(run.link().registration(World.DIGITS, V1).modelTags()).containsEntry("kind", "classifier");
        }
    }

    @Test
    void damaged_files_count_as_none() throws Exception {
        Files.writeString(directory.resolve("nodes"), "{\"toldBy\"");
        Files.write(Files.createDirectories(directory.resolve("registry")).resolve("view.json"), new byte[]{0, 0, -1});
        Files.write(directory.resolve("registry/0.model.json"), new byte[]{0, 0, -1});

        try (Run run = start()) {
            assertThat(run.link().lastView()).isEmpty();
            assertThat(run.hearsQuorum()).isTrue();
        }
    }
}
