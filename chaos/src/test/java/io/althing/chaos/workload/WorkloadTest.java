package io.althing.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.history.Operation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WorkloadTest {

    @Test
    void at_a_low_rate_a_write_that_cannot_be_stale_is_never_more_than_a_second_away() {
        try (Workload load = Workload.start(new Workload.Plan(2, "m", List::of, "secret"), new Recorder(() -> 0))) {
            String drawn = LongStream.range(0, 1000).mapToObj(load::wanted)
                    .map(one -> one.kind() == Operation.Kind.WRITE && one.expected() == Operation.NONE ? "w" : "-")
                    .collect(Collectors.joining());

            assertThat(drawn).contains("--").doesNotContain("---");
        }
    }
}
