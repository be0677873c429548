package io.althing.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RatePauseTest {
    @ParameterizedTest
    @CsvSource({"429, Server, nginx, 1 2 4 8 16 32 60", "429, Retry-After, 20, 20 40 60 60 60 60 60",
            "429, Retry-After, 999999999999999999, 60 60 60 60 60 60 60", "503, Server, nginx, 1 2 4 8 8 8 8",
            "503, Retry-After, 20, 20 20 20 20 20 20 20", "503, Althing-Region, us-east, 0 0 0 0 0 0 0",
            "502, Retry-After, 20, 0 0 0 0 0 0 0"})
    void the_pause_doubles_and_is_as_long_as_a_limit_asks_up_to_a_minute(int status, String header, String value,
            String seconds) {
        var answer = new ApiResponse("us-east", status,
                HttpHeaders.of(Map.of(header, List.of(value)), (name, text) -> true), new byte[0], false);
        var pause = new RatePause(Duration.ofSeconds(1));
        var pauses = new StringJoiner(" ");

        for (int read = 0; read < 7; read++) {
            pause.met(catchThrowableOfType(UserError.class, answer::orThrow));
            pauses.add(Long.toString(pause.due().toSeconds()));
        }

        assertThat(pauses).hasToString(seconds);
    }
}
