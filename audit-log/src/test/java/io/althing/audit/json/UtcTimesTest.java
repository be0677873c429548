package io.althing.audit.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UtcTimesTest {
    private static Optional<Instant> parsed(Function<String, Instant> parser, String text) {
        try {
            return Optional.of(parser.apply(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    @Test
    void writes_what_the_jdk_does() {
        var random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            int unit = List.of(1, 1000, 1_000_000, 1_000_000_000).get(i % 4);
            Instant time = Instant.ofEpochSecond(random.nextLong(-70_000_000_000L, 260_000_000_000L),
                    random.nextLong(1_000_000_000) / unit * unit);
            assertThat(UtcTimes.format(time)).isEqualTo(time.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2024-02-29T23:59:50Z", "0000-01-01T20:00:00.1Z", "9999-12-31T23:59:59.123456789Z"})
    void reads_and_refuses_what_the_jdk_does(String time) {
        for (int at = 0; at < time.length(); at++) {
            for (String other : List.of("", "0", "1", "3", "4", "6", "9", "00", ".", ":", "-", "t", "Z", " ", "٣")) {
                String text = time.substring(0, at) + other + time.substring(at + 1);
                assertThat(parsed(UtcTimes::parse, text)).as(text).isEqualTo(parsed(Instant::parse, text));
            }
        }
    }
}
