package io.althing.serving.onnx;

import static io.althing.serving.onnx.ModelProcessesTest.SOON;
import static io.althing.serving.onnx.OnnxRuntimeModelsTest.outside;
import static io.althing.serving.onnx.OnnxRuntimeModelsTest.rounds;
import static io.althing.serving.runtime.ModelRuntimeContract.fixture;
import static io.althing.serving.runtime.ModelRuntimeContract.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.hosting.Outcome;
import io.althing.serving.hosting.VersionBed;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipWriter;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.Role;
import io.althing.serving.runtime.WantedVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Versions that share processes, asked as the gateway asks them. */
@Tag("long")
class SharedProcessesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final InferRequest ENDLESS = rounds(2e9f);

    @TempDir
    Path directory = Path.of("");
    private final AtomicLong now = new AtomicLong();
    private final ModelMemory memory = new ModelMemory();
    private final ModelProcesses processes = new ModelProcesses(new ModelProcesses.Settings(1L << 30, MINUTE, true,
            Path.of(System.getProperty("java.io.tmpdir")), now::get), memory);
    private final List<AutoCloseable> open = new ArrayList<>();
    private Path digits = Path.of("");

    @BeforeEach
    void write() throws Exception {
        digits = fixture(directory);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
        processes.close();
        javas().forEach(java -> java.onExit().join());
    }

    private PlacedVersion load(Path file, Role role) throws Exception {
        return load(new ModelName("m" + open.size()), file, role);
    }

    private PlacedVersion load(ModelName model, Path file, Role role) throws Exception {
        var version = (PlacedVersion) processes.load(
                new WantedVersion(model, new VersionId("v" + open.size()), file, ModelSchema.UNKNOWN), role);
        open.add(version);
        return version;
    }

    private VersionBed bed(PlacedVersion version) {
        var bed = new VersionBed(version);
        open.add(bed);
        return bed;
    }

    private static CompletableFuture<Outcome> ask(VersionBed bed, InferRequest question) {
        var outcome = new CompletableFuture<Outcome>();
        bed.ask(OipMessage.json(OipWriter.request(question)), MINUTE, outcome::complete);
        return outcome;
    }

    /** Asks without a pause until it is told to stop, and returns the outcomes that are no answers. */
    private static CompletableFuture<List<Outcome>> traffic(VersionBed bed, AtomicBoolean stop) {
        return CompletableFuture.supplyAsync(() -> {
            var failures = new ArrayList<Outcome>();
            while (!stop.get()) {
                List.of(ask(bed, rows(1)), ask(bed, rows(100))).stream().map(CompletableFuture::join)
                        .filter(outcome -> !(outcome instanceof Outcome.Answer)).forEach(failures::add);
            }
            return failures;
        }, task -> Thread.ofPlatform().daemon().start(task));
    }

    private static List<ProcessHandle> javas() {
        return ProcessHandle.current().descendants()
                .filter(child -> child.info().command().filter(name -> name.endsWith("java")).isPresent()).toList();
    }

    private static ModelSession session(PlacedVersion version) throws InterruptedException {
        return SOON.first(version::session).orElseThrow();
    }

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
        processes.tidy();
    }

    @Test
    void versions_share_a_process_and_its_threads_and_one_that_is_judged_moves_without_a_failed_request()
            throws Exception {
        PlacedVersion first = load(digits, Role.STABLE);
        first.infer(rows(1));
        Path threads = Path.of("/proc", "" + javas().getFirst().pid(), "task");
        for (int i = 0; i < 100; i++) {
            load(digits, Role.STABLE).infer(rows(1));
        }
        assertThat(javas()).hasSize(1);
        if (Files.exists(threads)) {
            assertThat(threads.toFile().list())
                    .hasSizeLessThan(30 + Runtime.getRuntime().availableProcessors());
        }
        var stop = new AtomicBoolean();
        CompletableFuture<List<Outcome>> failures = traffic(bed(first), stop);

        first.serves(Role.COMPARED);
        processes.tidy();
        assertThat(session(first).process().versions()).isOne();
        first.serves(Role.PROBATION);
        pass(MINUTE);
        assertThat(session(first).process().versions()).isOne();
        first.serves(Role.STABLE);
        pass(MINUTE);
        assertThat(session(first).process().versions()).isEqualTo(101);

        stop.set(true);
        assertThat(failures.join()).isEmpty();
        assertThat(SOON.until(() -> javas().size() == 1)).isTrue();
    }

    @Test
    void the_end_of_a_shared_process_fails_no_request_and_only_a_version_that_ends_its_own_is_blamed()
            throws Exception {
        PlacedVersion neighbour = load(digits, Role.STABLE);
        PlacedVersion resting = load(digits, Role.RESERVE);
        PlacedVersion culprit = load(outside("loops"), Role.STABLE);
        VersionBed neighbours = bed(neighbour);
        ModelSession shared = session(culprit);
        CompletableFuture<Outcome> poison = ask(bed(culprit), ENDLESS);
        SOON.until(shared::busy);
        assertThat(ask(neighbours, rows(1)).join()).as("beside a slow one").isInstanceOf(Outcome.Answer.class);

        javas().forEach(ProcessHandle::destroyForcibly);
        assertThat(ask(neighbours, rows(1)).join()).isInstanceOf(Outcome.Answer.class);
        assertThat(SOON.until(() -> !session(culprit).equals(shared) && session(culprit).busy())).isTrue();
        assertThat(poison).isNotDone();
        assertThat(session(culprit).process().kept()).isTrue();
        assertThat(session(resting).process()).isNotEqualTo(session(culprit).process());

        session(culprit).process().kill("it crashed");
        assertThat(poison.join()).isEqualTo(new Outcome.Failed(500, "the model's process has ended: it crashed"));
        ModelProcessesTest.awaitAnswer(culprit, rounds(4));
        assertThat(neighbour.restarting() || resting.restarting()).isFalse();
    }

    @Test
    void neighbours_leave_a_process_in_which_a_version_hangs_before_it_is_ended() throws Exception {
        PlacedVersion neighbour = load(digits, Role.STABLE);
        PlacedVersion hanging = load(digits, Role.STABLE);
        ModelSession hung = session(hanging);
        var stop = new AtomicBoolean();
        CompletableFuture<List<Outcome>> failures = traffic(bed(neighbour), stop);

        hung.enter();
        hung.process().overdue(hung, "it hangs");
        processes.tidy();

        assertThat(hung.process().end()).succeedsWithin(MINUTE).isEqualTo("it is not needed any more");
        assertThat(session(hanging).process().kept()).isTrue();
        assertThat(session(neighbour).process().kept()).isFalse();
        stop.set(true);
        assertThat(failures.join()).isEmpty();
    }

    @Test
    void a_stall_of_a_whole_process_gives_few_versions_their_own() throws Exception {
        List<PlacedVersion> all = new ArrayList<>();
        List<ModelSession> stalled = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            all.add(load(digits, Role.STABLE));
            stalled.add(session(all.getLast()));
        }
        stalled.forEach(ModelSession::enter);
        stalled.forEach(each -> each.process().overdue(each, "it hangs"));
        processes.tidy();

        assertThat(all).filteredOn(version -> version.session().orElseThrow().process().kept()).hasSize(4);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_request_that_needs_too_much_memory_fails_alone_and_the_neighbours_stay_where_they_are() throws Exception {
        PlacedVersion neighbour = load(digits, Role.STABLE);
        PlacedVersion greedy = load(SmallGraphsTest.file("pairs"), Role.STABLE);
        ModelSession before = session(neighbour);
        var manyRows = InferRequest.of(new Tensor.Floats("x", new long[]{40_000, 1}, new float[40_000]));

        assertThat(ask(bed(greedy), manyRows).join()).isNotInstanceOf(Outcome.Answer.class);

        assertThat(session(greedy).process().kept()).isTrue();
        assertThat(greedy.infer(InferRequest.of(new Tensor.Floats("x", new long[]{2, 1}, new float[2])))).hasSize(1);
        assertThat(neighbour.session()).contains(before);
        assertThat(neighbour.infer(rows(1))).hasSize(1);
    }

    @Test
    void under_a_limit_idle_versions_are_unloaded_and_their_return_is_not_their_own_time() throws Exception {
        PlacedVersion idle = load(digits, Role.STABLE);
        PlacedVersion target = load(digits, Role.RESERVE);
        PlacedVersion busy = load(digits, Role.STABLE);
        PlacedVersion canary = load(digits, Role.COMPARED);
        now.addAndGet(MINUTE.toNanos());
        busy.infer(rows(1));
        memory.limit(1);
        processes.tidy();
        assertThat(List.of(idle, target, busy, canary)).extracting(PlacedVersion::loading).containsExactly(true, true,
                false, false);

        var waited = new AtomicLong();
        assertThat(idle.infer(rows(1), MINUTE, waited::set)).hasSize(1);
        assertThat(waited.get()).isPositive().isLessThan(MINUTE.toNanos());
        assertThat(target.loading()).isTrue();
        target.serves(Role.STABLE);
        assertThat(session(target).process()).isEqualTo(session(busy).process());
    }

    @Test
    void both_sides_of_a_canary_run_alone_or_neither_and_they_leave_room_for_others() throws Exception {
        memory.limit(5 * ModelProcess.EMPTY_BYTES);
        PlacedVersion idle = load(digits, Role.STABLE);
        List<PlacedVersion> compared = new ArrayList<>();
        for (String model : List.of("first", "second", "third", "third", "second", "first")) {
            compared.add(load(new ModelName(model), digits, Role.COMPARED));
        }
        now.addAndGet(MINUTE.toNanos());
        processes.tidy();

        assertThat(idle.loading()).isFalse();
        assertThat(compared).map(version -> version.session().orElseThrow().process().kept()).containsExactly(true,
                false, false,
                false, false, true);
    }

    @Test
    void a_version_that_was_unloaded_comes_back_to_a_process_that_runs() throws Exception {
        List<PlacedVersion> both = List.of(load(digits, Role.STABLE), load(digits, Role.STABLE));
        ModelProcess shared = session(both.getFirst()).process();
        now.addAndGet(MINUTE.toNanos());
        memory.limit(1);
        processes.tidy();
        assertThat(both).filteredOn(PlacedVersion::loading).hasSize(1);

        for (PlacedVersion version : both) {
            version.infer(rows(1));
            assertThat(session(version).process()).isEqualTo(shared);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_large_batch_gives_its_memory_back() throws Exception {
        PlacedVersion greedy = load(SmallGraphsTest.file("pairs"), Role.STABLE);
        ModelProcess process = session(greedy).process();
        process.measure();
        long before = process.memory();

        // the model takes 4 bytes for each pair of rows: 144 MB
        greedy.infer(InferRequest.of(new Tensor.Floats("x", new long[]{6000, 1}, new float[6000])));

        process.measure();
        assertThat(process.memory() - before).isLessThan(64L << 20);
    }

    @Test
    void a_large_rollback_target_is_loaded_whenever_its_stable_version_is(@TempDir Path large) throws Exception {
        Files.write(large.resolve("weights"), new byte[17 << 20]);
        PlacedVersion stable = load(digits, Role.STABLE);
        PlacedVersion target = load(stable.wanted().model(), fixture(large), Role.RESERVE);
        now.addAndGet(MINUTE.toNanos());
        stable.infer(rows(1));
        memory.limit(1);
        processes.tidy();
        assertThat(target.loading()).isFalse();

        pass(MINUTE);
        processes.tidy();
        assertThat(List.of(stable, target)).allMatch(PlacedVersion::loading);

        stable.infer(rows(1));
        assertThat(session(target).process()).isEqualTo(session(stable).process());
    }
}
