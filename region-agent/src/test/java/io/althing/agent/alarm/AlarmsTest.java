package io.althing.agent.alarm;

import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.V1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Alarm;
import io.althing.registry.Town;
import io.althing.registry.command.AcceptAlarms;
import io.althing.registry.command.Command;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.Watches;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From requests and labels to the meters and the registry, through restarts. */
class AlarmsTest {
    private final Town town = Town.serving();
    private final Path directory;
    private long now = Town.NOON.toEpochMilli();
    private int requests;
    private boolean behindProxy;
    private Agent agent;

    AlarmsTest(@TempDir Path directory) {
        this.directory = directory;
        this.agent = new Agent();
        check();
    }

    private final class Agent {
        final MeterRegistry meters = new SimpleMeterRegistry();
        final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), 1_000),
                () -> now * 1_000_000);
        final Watches watches = new Watches(meters, () -> Instant.ofEpochMilli(now));
        final Alarms alarms = new Alarms(watches, directory, meters, _ -> behindProxy);

        Agent() {
            telemetry.labelsTo(watches);
        }
    }

    private String ask(VersionId version) {
        return ask(version, false);
    }

    private String ask(VersionId version, boolean failed) {
        String id = "r" + requests++;
        agent.watches.and(agent.telemetry).arm(new ArmKey(DIGITS, version, Optional.empty(), Optional.of(Arm.STABLE)))
                .answered(new RequestOutcome(id, id, TrafficSplit.Cause.BUCKET, failed, 1_000_000, Optional.of(version),
                        Optional.of("7"), Optional.empty()));
        return id;
    }

    private Fate label(String id, String label) {
        return agent.telemetry.label(new FeedbackSink.Feedback(DIGITS, new FeedbackSink.Key.ByRequest(id), label));
    }

    private void labelled(int count, String label) {
        for (int each = 0; each < count; each++) {
            now += 10;
            label(ask(town.target(EU).stable().orElseThrow()), label);
        }
        now += 5_000;
        check();
    }

    private void check() {
        agent.alarms.check(RegionView.of(town.state(), EU, 0), now).forEach(
                report -> town.does(Town.agent(EU), SignedStatement.signed("", report, _ -> Town.signed(EU))));
    }

    private void restart() {
        agent = new Agent();
        check();
    }

    private double degraded() {
        return agent.meters.get("althing.stable.degraded").tags("model", "digits", "metric", "accuracy").gauge()
                .value();
    }

    private double counted(String result) {
        return agent.meters.get("althing.labels").tags("result", result).counter().count();
    }

    @Test
    void the_past_and_the_alarm_outlast_a_crash_and_the_alarm_ends_when_the_version_is_well() {
        labelled(200, "7");
        restart();
        labelled(615, "8");
        assertThat(counted("wrong")).isEqualTo(615);
        assertThat(Alarm.open(town.state())).extracting(Alarm::metric).containsExactly(Alarm.Metric.ACCURACY);

        restart();
        assertThat(degraded()).isEqualTo(1);
        labelled(60, "7");
        assertThat(counted("right")).isEqualTo(60);
        assertThat(degraded()).isZero();
        assertThat(Alarm.open(town.state())).isEmpty();
    }

    private void serves(VersionId version, int seconds, boolean failing) {
        for (int second = 0; second < seconds && town.target(EU).names(version); second += 10) {
            IntStream.range(0, 20).forEach(_ -> ask(version, failing));
            now += 10_000;
            check();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 0, v1", "true, 2, v2", "false, 0, v2"})
    void behind_a_proxy_an_alarm_of_errors_takes_a_version_back_during_its_probation(boolean proxy, int hours,
            String stable) {
        behindProxy = proxy;
        serves(V1, 600, false);
        town.live(Town.V2);
        now = town.target(EU).probation().orElseThrow().until().orElseThrow().plus(Duration.ofHours(hours - 1))
                .toEpochMilli();
        check();

        serves(Town.V2, 180, true);

        assertThat(town.target(EU).stable()).contains(new VersionId(stable));
        assertThat(Alarm.open(town.state())).hasSize(stable.equals("v2") ? 1 : 0);
        assertThat(town.target(Town.AP).stable()).contains(Town.V2);
    }

    @Test
    void what_a_person_has_accepted_raises_no_alarm_again() {
        labelled(200, "7");
        labelled(50, "8");
        town.does(Town.OPERATOR, new AcceptAlarms(DIGITS, List.of(), Optional.empty(), "new users"));
        check();
        restart();
        labelled(500, "8");

        assertThat(degraded()).isZero();
        assertThat(Alarm.open(town.state())).isEmpty();
    }

    @Test
    void an_acceptance_does_not_outlast_the_trouble() {
        labelled(200, "7");
        labelled(50, "8");
        town.does(Town.OPERATOR, new AcceptAlarms(DIGITS, List.of(), Optional.empty(), "the label job is broken"));
        check();
        labelled(2_000, "8");
        agent.alarms.keep();
        restart();
        labelled(60, "7");
        assertThat(degraded()).isZero();

        labelled(30, "8");
        assertThat(Alarm.open(town.state())).hasSize(1);
    }

    @Test
    void a_version_that_is_wrong_from_its_first_label_falls_from_its_predecessors_past() {
        labelled(200, "7");
        town.live(Town.V2);
        check();
        labelled(30, "8");
        assertThat(Alarm.open(town.state())).extracting(Alarm::version).containsExactly(Town.V2);
    }

    @Test
    void the_predecessor_counts_even_if_it_left_while_the_agent_was_down() {
        labelled(200, "7");
        town.live(Town.V2);
        restart();
        labelled(30, "8");
        assertThat(Alarm.open(town.state())).extracting(Alarm::version).containsExactly(Town.V2);
    }

    @Test
    void the_target_of_a_rollback_has_its_own_past_and_not_its_old_alarm() {
        labelled(800, "7");
        labelled(30, "8");
        String byItsOwnPast = Alarm.open(town.state()).getFirst().basis();
        town.live(Town.V2);
        check();
        restart();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        check();
        assertThat(degraded()).isZero();

        labelled(30, "8");
        assertThat(Alarm.open(town.state())).extracting(Alarm::basis).containsExactly(byItsOwnPast);
    }

    @Test
    void overload_is_an_error_and_a_callers_mistake_is_none() {
        for (int slice = 0; slice < 20; slice++) {
            labelled(20, "7");
        }
        unanswered(true);
        assertThat(Alarm.open(town.state())).isEmpty();
        unanswered(false);
        assertThat(Alarm.open(town.state())).extracting(Alarm::metric).containsExactly(Alarm.Metric.ERRORS);
    }

    /** Five minutes in which no request counts for a rollout. */
    private void unanswered(boolean refused) {
        for (int second = 0; second < 300; second++) {
            for (int each = 0; each < 5; each++) {
                String id = "r" + requests++;
                agent.watches.arm(new ArmKey(DIGITS, V1, Optional.empty(), Optional.of(Arm.STABLE)))
                        .answered(new RequestOutcome(id, id, TrafficSplit.Cause.BUCKET, false, 1_000_000,
                                Optional.empty(), Optional.empty(), Optional.empty(), RequestMetrics.NONE,
                                new RequestOutcome.Part(false, 0, Optional.empty(), refused, false)));
            }
            now += 1_000;
            check();
        }
    }

    @Test
    void a_damaged_file_ends_no_alarm_and_a_stop_leaves_no_file_and_no_meter() throws IOException {
        labelled(200, "7");
        labelled(50, "8");
        try (Stream<Path> files = Files.list(directory)) {
            Files.writeString(files.findFirst().orElseThrow(), "{\"metrics\":");
        }
        restart();
        assertThat(Alarm.open(town.state())).hasSize(1);

        town.does(Town.OPERATOR, new Command.StopServing(DIGITS, List.of(), "retired"));
        check();
        assertThat(directory).isEmptyDirectory();
        assertThat(agent.meters.getMeters()).isEmpty();
    }

    @Test
    void a_label_counts_once_and_not_for_the_next_version() {
        String first = ask(V1);
        String second = ask(V1);
        label(first, "8");
        label(first, "8");
        assertThat(counted("wrong")).isEqualTo(1);

        town.live(Town.V2);
        now += 1_000;
        check();
        ask(Town.V2);
        label(second, "8");
        assertThat(counted("wrong")).isZero();
    }

    @Test
    void labels_count_that_come_a_day_after_the_join_has_forgotten_their_requests() {
        int aDay = 1_440 * 6;
        for (int request = 0; request < 4 * aDay; request++) {
            now += 10_000;
            ask(V1);
            if (request >= aDay) {
                label("r" + (request - aDay), request < 3 * aDay ? "7" : "8");
            }
            if (request % 360 == 0) {
                check();
            }
        }
        assertThat(degraded()).isEqualTo(1);
    }
}
