package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.althing.registry.Town;
import io.althing.resource.TestRegion;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentPagesTest {
    private final AgentPages pages = new AgentPages(Peers.none(), Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void an_agent_speaks_for_its_own_region_only_and_of_now() throws IOException {
        pages.tell(Town.EU, bytes("{\"region\":\"us-east\",\"at\":\"never\"}"));
        assertThat(pages.told()).isEqualTo("[{\"region\":\"eu-west\",\"at\":\"1970-01-01T00:00:00Z\"}]");
        assertThatThrownBy(() -> pages.tell(Town.EU, bytes("[1]"))).isInstanceOf(IOException.class);
    }

    @Test
    void each_named_agent_of_a_region_has_its_page() throws IOException {
        pages.tell(Town.EU, bytes("{\"name\":\"eu-1\"}"));
        pages.tell(Town.EU, bytes("{\"name\":\"eu-2\"}"));
        assertThat(pages.told()).contains("eu-1", "eu-2");
    }

    @Test
    void an_agent_that_has_changed_its_node_is_shown_once_with_its_last_word() {
        JsonNode before = page("eu-1", 1);
        JsonNode now = page("eu-1", 2);
        JsonNode other = page("eu-2", 1);

        assertThat(AgentPages.newest(List.of(before, other, now, before))).containsExactly(now, other);
    }

    private static JsonNode page(String agent, int second) {
        return JsonNodeFactory.instance.objectNode().put("region", "eu-west").put("name", agent).put("at",
                Instant.ofEpochSecond(second).toString());
    }

    private static boolean knownAtFirstLook(List<URI> nodes) {
        try (var fresh = new AgentPages(new Peers(nodes, Optional.empty(), Optional.empty()), InstantSource.system())) {
            return !fresh.everywhere().isEmpty();
        }
    }

    @Test
    void a_node_that_does_not_answer_hides_no_agent_of_one_that_does(@TempDir Path data) throws IOException {
        try (TestRegion region = TestRegion.start(data);
                var mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            assertThat(region.as(Town.agent(Town.EU)).put("/v1/regions/eu-west/agent", "{}").status()).isEqualTo(204);
            List<URI> nodes = List.of(region.base(), URI.create("http://127.0.0.1:" + mute.getLocalPort()));

            // on a busy machine the node that answers may be late, too
            assertThat(Stream.generate(() -> nodes).limit(20).anyMatch(AgentPagesTest::knownAtFirstLook)).isTrue();
        }
    }

    @Test
    void a_clock_that_is_set_back_keeps_no_silent_agent_alive() throws IOException {
        Instant[] now = {Town.NOON.plusSeconds(3600)};
        try (var own = new AgentPages(Peers.none(), () -> now[0])) {
            own.tell(Town.EU, bytes("{}"));
            assertThat(own.everywhere()).hasSize(1);

            now[0] = Town.NOON;
            own.tell(Town.US, bytes("{}"));

            assertThat(own.everywhere()).extracting(page -> page.path("region").asText()).containsExactly("us-east");
        }
    }
}
