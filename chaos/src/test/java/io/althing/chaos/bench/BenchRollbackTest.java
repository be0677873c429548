package io.althing.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BenchRollbackTest {
    @Test
    void the_spread_is_read_off_the_sorted_times() {
        List<RollbackTimes> hundred = IntStream.rangeClosed(1, 100).mapToObj(i -> new RollbackTimes(101 - i, 0))
                .toList();

        assertThat(RollbackTimes.Spread.of(hundred, RollbackTimes::total))
                .isEqualTo(new RollbackTimes.Spread(50, 99, 100));
    }

    @Test
    void a_delay_without_a_unit_is_refused() {
        StringWriter err = new StringWriter();
        int exit = new CommandLine(new BenchRollback()).setErr(new PrintWriter(err)).execute("--delay", "50");

        assertThat(exit).isNotZero();
        assertThat(err.toString()).contains("--delay");
    }
}
