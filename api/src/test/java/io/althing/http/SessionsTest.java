package io.althing.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.NodeId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionsTest {
    @Test
    void whoever_signs_in_again_and_again_signs_nobody_else_out() {
        var sessions = new Sessions(new NodeId("eu-west-1"), InstantSource.fixed(Instant.EPOCH), 10);
        List<String> others = Stream.of("ada", "ben", "olga").map(who -> sessions.open(who, who)).toList();

        List<String> own = Stream.generate(() -> sessions.open("vera", "vera")).limit(500).toList();

        assertThat(others).allMatch(id -> sessions.token(id).isPresent());
        assertThat(own).filteredOn(id -> sessions.token(id).isPresent()).hasSize(7).contains(own.getLast());
    }
}
