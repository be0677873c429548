package io.althing.chaos.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.sim.QuietLogs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same commands each time, unless {@code -Dfuzz.seed} says otherwise; {@code althing chaos fuzz} draws others. */
class FuzzerTest {
    private static final long COMMANDS = Long.getLong("fuzz.commands", 15_000);
    private static final long REQUESTS = 3_000;

    private final long seed = Long.getLong("fuzz.seed", 7);

    @BeforeAll
    static void quiet() {
        QuietLogs.logs();
    }

    @Test
    void whatever_callers_ask_breaks_no_promise() throws Exception {
        breaksNoPromise(COMMANDS / 4);
    }

    @Test
    @Tag("long")
    void many_more_commands_break_no_promise() throws Exception {
        breaksNoPromise(COMMANDS);
    }

    private void breaksNoPromise(long commands) throws Exception {
        System.out.println("./althing chaos fuzz --seed " + seed + " --commands " + commands);
        var fuzzer = new Fuzzer(seed, life -> !life.weeks() && !life.ofSegments());
        fuzzer.run(commands, 1);
        List<FuzzFinding> findings = fuzzer.findings().stream().limit(3).map(Fuzzer::shortened).toList();
        assertThat(findings).isEmpty();
        assertThat(fuzzer.commands()).isGreaterThanOrEqualTo(commands);
    }

    @Test
    @Tag("long")
    void a_segment_follows_its_model() throws Exception {
        var fuzzer = new Fuzzer(seed, FuzzRun::ofSegments);
        fuzzer.run(COMMANDS / 3, 1);

        assertThat(fuzzer.findings()).isEmpty();
    }

    @Test
    @Tag("long")
    void weeks_of_several_regions_keep_what_the_pages_say() throws Exception {
        System.out.println("./althing chaos fuzz --seed " + seed + " --commands " + COMMANDS);
        var fuzzer = new Fuzzer(seed, FuzzRun::weeks);
        fuzzer.run(COMMANDS / 3, 1);
        assertThat(fuzzer.findings()).isEmpty();
    }

    @Test
    @Tag("long")
    void regions_that_come_and_go_keep_what_the_pages_say_on_two_replicas() throws Exception {
        System.out.println("./althing chaos fuzz --regions --seed " + seed + " --commands " + COMMANDS / 3);
        Fuzzer fuzzer = Fuzzer.ofRegions(seed);
        fuzzer.run(COMMANDS / 3, 1);
        assertThat(fuzzer.findings()).isEmpty();
    }

    @Test
    @Tag("long")
    void a_region_answers_every_request_and_goes_on() throws Exception {
        System.out.println("seed " + seed);
        FuzzedRegions.Outcome outcome = FuzzedRegions.lone(Path.of("..", "deploy", "policies"), REQUESTS, seed);
        assertThat(outcome.broken()).isEmpty();
        assertThat(outcome.requests()).isEqualTo(REQUESTS);
        assertThat(outcome.statuses()).containsKeys(200, 201, 401, 403, 404, 422);
    }
}
