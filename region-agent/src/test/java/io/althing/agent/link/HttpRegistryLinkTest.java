package io.althing.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.FakeLink;
import io.althing.agent.StubNode;
import io.althing.agent.World;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.web.EventSource;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The link over HTTP keeps the contract too. */
public class HttpRegistryLinkTest extends RegistryLinkContract {
    private final FakeLink behind;
    private final StubNode node;
    private final Path directory;
    private final List<AutoCloseable> files = new ArrayList<>();

    HttpRegistryLinkTest(@TempDir Path directory) throws IOException {
        super(directory);
        this.directory = directory;
        behind = new FakeLink(world.store(), World.EU);
        node = new StubNode(behind, world.codecs().json());
    }

    @Override
    public RegistryLink connect() {
        return link(node.address(), "secret");
    }

    private RegistryLink link(URI address, String token) {
        var own = new Peers(List.of(address), Optional.of(SharedSecret.of(token)), Optional.empty());
        var nodes = new KnownNodes(
                new KnownNodes.Settings(own, Optional.empty(), World.EU, world.signer(World.EU)::sign),
                directory.resolve("nodes-" + files.size()), world.codecs().json());
        var kept = new KeptRegistry(directory.resolve("registry-" + files.size()), world.codecs().json());
        files.addAll(List.of(nodes, kept));
        return new HttpRegistryLink(nodes, kept, Duration.ofSeconds(2), world.codecs().json());
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        for (AutoCloseable file : files) {
            file.close();
        }
    }

    @Override
    public void cut(boolean now) {
        behind.now(now ? FakeLink.Trouble.CUT : FakeLink.Trouble.NONE);
    }

    @Override
    public void loseAnswers() {
        behind.now(FakeLink.Trouble.ANSWERS_LOST);
    }

    @Test
    void a_node_that_is_not_there_changed_nothing() throws Exception {
        try (RegistryLink nobody = link(URI.create("http://127.0.0.1:1"), "secret")) {
            assertThat(nobody.view(RegistryLink.Freshness.LOCAL).get(10, TimeUnit.SECONDS))
                    .isInstanceOf(RegistryAnswer.NotNow.class);
            assertThat(nobody
                    .tell("x", new Command.ReportRecovery(
                            new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAZZ"), World.EU, true, "",
                            Signature.UNSIGNED))
                    .get(10, TimeUnit.SECONDS)).isInstanceOf(RegistryAnswer.NotNow.class);
        }
    }

    @Test
    void the_empty_view_of_a_hand_over_is_neither_followed_nor_kept() throws Exception {
        node.pause();
        try (RegistryLink link = connect()) {
            assertThat(link.view(RegistryLink.Freshness.LINEARIZABLE).get(10, TimeUnit.SECONDS)).isInstanceOfSatisfying(
                    RegistryAnswer.Rejected.class,
                    r -> assertThat(r.rule()).isEqualTo(RegistryAnswer.Rejected.HANDING_OVER));
            assertThat(link.lastView()).isEmpty();
        }
    }

    @Test
    void a_wrong_token_is_refused_for_good() throws Exception {
        try (RegistryLink stranger = link(node.address(), "guess")) {
            assertThat(stranger.view(RegistryLink.Freshness.LOCAL).get(10, TimeUnit.SECONDS)).isInstanceOfSatisfying(
                    RegistryAnswer.Rejected.class, r -> assertThat(r.rule()).isEqualTo("authentication-required"));
        }
    }

    @Test
    void a_broken_event_stream_is_opened_again_and_the_agent_asks_what_it_missed() throws Exception {
        var woken = new Semaphore(0);
        EventReader.Source source = () -> new EventSource(new ByteArrayInputStream(new byte[0]));
        try (EventReader reader = EventReader.start(source, woken::release, "test")) {
            assertThat(woken.tryAcquire(2, 10, TimeUnit.SECONDS)).isTrue();
            assertThat(reader).isNotNull();
        }
    }

    @Test
    void an_agent_is_woken_by_a_new_target_and_not_by_aliases_or_what_others_serve() throws Exception {
        String stream = String.join("", event("alias-moved"), event("actual-reported"), event("target-changed"));
        var woken = new Semaphore(0);
        var again = new CountDownLatch(2);
        EventReader.Source source = () -> {
            again.countDown();
            return new EventSource(new ByteArrayInputStream(
                    (again.getCount() == 1 ? stream : "").getBytes(StandardCharsets.UTF_8)));
        };
        try (EventReader reader = EventReader.start(source, woken::release, "test")) {
            assertThat(again.await(10, TimeUnit.SECONDS)).isTrue();
            assertThat(reader).isNotNull();
            assertThat(woken.tryAcquire(3, 10, TimeUnit.SECONDS)).as("by both openings and the target").isTrue();
            assertThat(woken.availablePermits()).isZero();
        }
    }

    private static String event(String kind) {
        return "data: {\"data\":{\"type\":\"" + kind + "\"},\"type\":\"io.althing." + kind + ".v1\"}\n\n";
    }
}
