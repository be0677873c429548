package io.althing.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApiResponseTest {
    private static ApiResponse withoutLength(String body) {
        return new ApiResponse("us-east", 201,
                HttpHeaders.of(Map.of("Content-Type", List.of("application/json")), (name, value) -> true),
                body.getBytes(StandardCharsets.UTF_8), true);
    }

    @Test
    void a_change_whose_answer_is_cut_short_may_have_been_made() throws IOException {
        assertThatThrownBy(withoutLength("{\"name\":")::whole).isInstanceOfSatisfying(IOException.class,
                cut -> assertThat(Unreached.neverSent(cut)).isFalse());
        assertThat(withoutLength("{\"name\":\"m\"}").whole().ok()).isTrue();
    }
}
