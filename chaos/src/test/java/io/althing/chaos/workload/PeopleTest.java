package io.althing.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeopleTest {
    @ParameterizedTest
    @CsvSource({"rolled-back, none, true", "rolled-back, watching, false", "rolling-back, none, false"})
    void a_rollback_has_ended_once_all_have_confirmed_and_nobody_watches(String state, String recovery, boolean ended)
            throws IOException {
        assertThat(People.ended(new ObjectMapper().readTree("""
                {"rollout": {"state": "%s"}, "parts": [{"recovery": "none"}, {"recovery": "%s"}]}
                """.formatted(state, recovery)))).isEqualTo(ended);
    }
}
