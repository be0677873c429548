package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.Town;
import io.althing.web.Peers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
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
}
