package io.althing.chaos.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.althing.chaos.sim.time.Agenda;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Outcomes;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two versions that behave alike are counted alike, whatever hits both. */
class IdenticalVersionsTest {
    private static final ModelName MODEL = new ModelName("shop");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final VersionId STABLE = new VersionId("v1");
    private static final VersionId CANARY = new VersionId("v2");
    private static final Buffer BODY = Buffer
            .buffer("{\"inputs\":[{\"name\":\"input\",\"shape\":[1,1],\"datatype\":\"BYTES\",\"data\":[\"1\"]}]}");

    @TempDir
    Path directory = Path.of("");
    private final Random random = new Random(1);
    private final Agenda agenda = new Agenda();
    private final LoopTime time = new LoopTime(agenda);
    private final Loop loop = new Loop(time);
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final List<String> fallbacks = new ArrayList<>();
    private int weight = 2_500;
    private int perSecond = 100;
    private int threads = 8;
    /** Requests in a row that name the same user; 0 if none is named. */
    private int ofEachUser;
    private int asked;
    private boolean mirrored;
    private int ids;
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 1_000),
            time::nanos);
    private Consumer<Call.Answer> then = answer -> {};

    /** @param millis of an answer that begins in a second; below 0 if it then fails, 0 if the request is refused */
    private ArmWindows counted(int seconds, DoubleUnaryOperator millis) throws IOException, ModelLoadException {
        var standard = GatewaySettings.standard(new Region("eu"), new GatewaySettings.Address("simulated", 1))
                .with(new GatewaySettings.Namers.Everybody());
        var gateway = new Gateway(standard, new GatewayParts(loop.vertx(), new Timed(millis),
                FileFenceStore.open(directory.resolve("fences")), telemetry.and(new TrafficMeters(meters)), telemetry,
                new GatewayParts.Chance(() -> "r" + ids++, time::nanos,
                        (name, most, queue) -> new Workers(time, threads, queue)),
                Optional.empty()));
        gateway.start();
        for (VersionId version : List.of(STABLE, CANARY)) {
            gateway.install(MODEL, version, Path.of("model"));
        }
        gateway.apply(new RouteTarget(MODEL, 1, Optional.of(STABLE),
                Optional.of(new CanaryShare(ROLLOUT, CANARY, weight, "salt", mirrored))));
        for (int each = 0; each < seconds * perSecond; each++) {
            agenda.after(Duration.ofSeconds(each).dividedBy(perSecond), "request", this::ask);
        }
        while (agenda.next().isPresent()) {
            agenda.step();
        }
        return telemetry.drain(MODEL, ROLLOUT);
    }

    private void ask() {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add("content-length", "" + BODY.length());
        if (ofEachUser > 0) {
            headers.add("x-althing-unit", "user" + asked++ / ofEachUser);
        }
        Call.Asked call = Call.post("/v2/models/shop/infer", headers, BODY,
                then.andThen(answer -> answer.fallback().ifPresent(fallbacks::add)));
        loop.receive(call);
        call.send();
    }

    private static double slowerThan(long millis, ArmWindow arm) {
        return arm.latencies().stream().filter(latency -> latency.micros() > millis * 1_000)
                .mapToLong(ArmWindow.LatencyCount::count).sum() / (double) arm.requests();
    }

    private double meanMillis(String arm) {
        return meters.get("althing.gateway.answering").tag("arm", arm).timer().mean(TimeUnit.MILLISECONDS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_slow_answer_is_no_failure_of_either_version(boolean copies) throws Exception {
        mirrored = copies;
        ArmWindows seen = counted(8, second -> random.nextDouble() < 0.03 ? 1_500 : 20);
        assertThat(seen.canary().errors()).isZero();
        assertThat(slowerThan(1_400, seen.canary())).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void no_answer_in_time_is_a_failure_of_either_version(boolean copies) throws Exception {
        mirrored = copies;
        perSecond = 20;
        ArmWindows seen = counted(20, second -> random.nextDouble() < 0.03 ? 60_000 : 20);
        assertThat(List.of(seen.canary().errors(), seen.stable().errors())).allMatch(errors -> errors > 0);
    }

    @Test
    void the_time_that_stable_takes_in_its_place_is_not_the_canarys() throws Exception {
        ArmWindows seen = counted(4, second -> random.nextDouble() < 0.2 ? -20 : 20);
        assertThat(fallbacks).contains("failed");
        assertThat(slowerThan(21, seen.canary())).isZero();
    }

    @Test
    void a_slow_spell_in_which_only_stable_turns_requests_away_weighs_the_same_in_both() throws Exception {
        weight = 1_000;
        ArmWindows seen = counted(30, second -> second > 5 && second < 20 ? 497.3 : 20);
        assertThat(slowerThan(400, seen.canary())).isCloseTo(slowerThan(400, seen.stable()), within(0.15));
        assertThat(meanMillis("canary")).isCloseTo(meanMillis("stable"), within(75.0));
    }

    @Test
    void an_outage_that_fails_half_of_the_requests_of_both_ejects_nobody() throws Exception {
        weight = 9_000;
        counted(30, second -> random.nextBoolean() ? -1 : 2);
        assertThat(fallbacks).contains("failed").doesNotContain("ejected");
    }

    @Test
    void a_short_stall_of_both_that_stable_hardly_meets_ejects_nobody() throws Exception {
        weight = 9_800;
        threads = 64;
        perSecond = 50;
        counted(2, second -> second > 0.75 && second < 1.005 ? (second - 1.006) * 1_000 : 2);

        assertThat(fallbacks).contains("failed").doesNotContain("ejected");
    }

    @Test
    void a_check_waits_for_a_request_that_hangs_and_names_no_user() throws Exception {
        perSecond = 1;
        List<Boolean> ready = new ArrayList<>();
        for (int second : new int[]{5, 11}) {
            agenda.after(Duration.ofSeconds(second), "a check is due", () -> ready.add(telemetry.due(MODEL, ROLLOUT)));
        }
        counted(1, second -> 60_000);

        assertThat(ready).containsExactly(false, true);
    }

    @Test
    void failures_for_which_stables_queue_outlasts_an_outage_of_both_are_not_the_canarys() throws Exception {
        perSecond = 40;
        counted(12, second -> second < 8 ? -497.3 : 20);
        long answeredByStable = fallbacks.stream().filter("failed"::equals).count();
        assertThat(answeredByStable).isGreaterThan(20);
        assertThat(errors("canary") / requests("canary")).isLessThan(errors("stable") / requests("stable") + 0.2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void time_that_runs_out_in_a_queue_is_no_failure_of_either_version(boolean copies) throws Exception {
        mirrored = copies;
        weight = 5_000;
        perSecond = 20;
        ArmWindows seen = counted(40, second -> 1_497.3);
        assertThat(List.of(seen.canary().errors(), seen.stable().errors())).containsOnly(0L);
    }

    @Test
    void a_failure_of_the_canary_counts_although_stable_has_no_room_to_answer_in_its_place() throws Exception {
        weight = 1_000;
        perSecond = 200;
        counted(15, second -> random.nextDouble() < 0.05 ? -97.3 : 97.3);
        assertThat(errors("canary")).isGreaterThan(fallbacks.stream().filter("failed"::equals).count() + 3.0);
    }

    @Test
    void a_purchase_counts_although_the_canary_still_works_on_the_request() throws Exception {
        then = answer -> telemetry
                .label(new Feedback(MODEL, new FeedbackSink.Key.ByRequest(answer.requestId().orElseThrow()),
                        Optional.empty(), Map.of("bought", 1.0)));
        Outcomes bought = counted(8, second -> random.nextDouble() < 0.03 ? 1_500 : 20).canary().outcomes();
        assertThat(fallbacks).contains("timeout");
        assertThat(bought.values().getFirst().n()).isEqualTo(bought.entered());
    }

    @Test
    void a_label_counts_although_the_canary_still_works_on_the_copy() throws Exception {
        mirrored = true;
        then = answer -> telemetry
                .label(new Feedback(MODEL, new FeedbackSink.Key.ByRequest(answer.requestId().orElseThrow()), "1"));
        LabelCounts labels = counted(3, second -> random.nextDouble(10, 30)).canary().labels();
        assertThat(labels.labelled()).isPositive().isEqualTo(labels.entered());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_refused_request_found_no_version_busy(boolean copies) throws Exception {
        mirrored = copies;
        counted(1, second -> 0);
        Visits visits = telemetry.visits(MODEL, ROLLOUT);
        assertThat(List.of(visits.stable().unanswered(), visits.canary().unanswered())).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_user_counts_by_the_first_request_although_the_second_is_answered_sooner(boolean copies) throws Exception {
        mirrored = copies;
        ofEachUser = 2;
        perSecond = 10;
        ArmWindows seen = counted(4, second -> Math.round(second * perSecond) % 2 == 0 ? -150 : 2);
        assertThat(seen.canary().errors()).isPositive().isEqualTo(seen.canary().requests());
        assertThat(seen.stable().errors()).isPositive().isEqualTo(seen.stable().requests());
    }

    @Test
    void a_purchase_counts_although_an_earlier_request_of_its_user_is_still_open() throws Exception {
        ofEachUser = 2;
        perSecond = 10;
        then = answer -> answer.requestId().filter(id -> answer.good() && answer.fallback().isEmpty())
                .ifPresent(id -> telemetry.label(new Feedback(MODEL, new FeedbackSink.Key.ByRequest(id),
                        Optional.empty(), Map.of("bought", 1.0))));
        Outcomes bought = counted(6, second -> Math.round(second * perSecond) % 2 == 0 ? -150 : 2).stable().outcomes();
        assertThat(bought.values().getFirst().n()).isEqualTo(bought.entered());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_hang_of_both_that_fills_only_stables_threads_weighs_no_more_in_the_canary(boolean copies) throws Exception {
        mirrored = copies;
        threads = 64;
        perSecond = 30;
        ArmWindows seen = counted(20, second -> second > 1 && second < 7 ? 60_000 : 20);
        assertThat(seen.canary().errors() / (double) seen.canary().requests())
                .isLessThan(seen.stable().errors() / (double) seen.stable().requests() + 0.05);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_prediction_that_comes_after_the_callers_answer_is_compared_with_its_label(boolean copies) throws Exception {
        mirrored = copies;
        then = answer -> telemetry
                .label(new Feedback(MODEL, new FeedbackSink.Key.ByRequest(answer.requestId().orElseThrow()), "1"));
        agenda.after(Duration.ofSeconds(20), "the label window is over", () -> {});
        ArmWindow canary = counted(8, second -> random.nextDouble() < 0.03 ? 1_500 : 20).canary();
        assertThat(slowerThan(1_400, canary)).isPositive();
        assertThat(canary.labels().labelled()).isEqualTo(canary.requests());
    }

    @Test
    void stable_looks_no_better_when_some_requests_of_both_hang_and_only_it_has_a_queue() throws Exception {
        weight = 1_000;
        perSecond = 30;
        ArmWindow stable = counted(60, second -> random.nextDouble() < 0.1 ? 60_000 : 20).stable();
        assertThat(stable.errors() / (double) stable.requests()).isGreaterThan(0.06);
    }

    @Test
    void users_who_got_stables_answer_before_the_canarys_are_known() throws Exception {
        counted(8, second -> random.nextDouble() < 0.03 ? 1_500 : 20);
        assertThat(telemetry.visits(MODEL, ROLLOUT).canary().replaced()).isPositive()
                .isEqualTo(fallbacks.stream().filter("timeout"::equals).count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void users_who_got_stables_answer_because_the_canary_failed_are_known_and_copies_are_not(boolean copies)
            throws Exception {
        mirrored = copies;
        counted(2, second -> random.nextDouble() < 0.2 ? -20 : 20);

        assertThat(fallbacks.isEmpty()).isEqualTo(copies);
        assertThat(telemetry.visits(MODEL, ROLLOUT).canary().replaced()).isEqualTo(fallbacks.size());
    }

    @Test
    void failures_of_the_canary_that_a_long_overload_of_stable_excuses_are_known() throws Exception {
        weight = 1_000;
        perSecond = 30;
        counted(40, second -> random.nextDouble() < 0.2 ? -797.3 : 797.3);

        assertThat(telemetry.visits(MODEL, ROLLOUT).canary().excused()).isGreaterThan(10);
    }

    private double errors(String arm) {
        return meters.get("althing.gateway.errors").tag("arm", arm).counter().count();
    }

    private double requests(String arm) {
        return meters.get("althing.gateway.requests").tag("arm", arm).counter().count();
    }

    private final class Timed implements ModelRuntime, LoadedModel {
        private final DoubleUnaryOperator millis;

        Timed(DoubleUnaryOperator millis) {
            this.millis = millis;
        }

        @Override
        public LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared) {
            return this;
        }

        @Override
        public ModelSchema schema() {
            return ModelSchema.of(Models.SCHEMA);
        }

        @Override
        public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
            double drawn = millis.applyAsDouble(time.nanos() / 1e9);
            time.takes(Math.min(patience.toNanos(), (long) (Math.abs(drawn) * 1e6)));
            if (drawn == 0) {
                throw new InferenceException(InferenceException.Fault.REQUEST, "no such id");
            }
            if (drawn < 0) {
                throw new InferenceException(InferenceException.Fault.MODEL, "no answer");
            }
            return List.of(new Tensor.Longs("output", new long[]{1, 1}, new long[]{1}));
        }

        @Override
        public void warm(ModelSchema declared, Duration patience) {
            // answers at once
        }

        @Override
        public String platform() {
            return "simulated";
        }

        @Override
        public void close() {
            // holds nothing
        }
    }
}
