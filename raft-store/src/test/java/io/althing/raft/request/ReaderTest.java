package io.althing.raft.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import io.althing.raft.machine.AppliedIndex;
import io.althing.raft.machine.NodeView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ReaderTest {
    private static final Duration PATIENCE = Duration.ofHours(1);

    private final List<ReadIndexClosure> questions = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final Reader<String> reader = new Reader<>(new NodeImpl() {
        @Override
        public void readIndex(byte[] context, ReadIndexClosure question) {
            questions.add(question);
        }
    }, _ -> new CompletableFuture<>(),
            new Reader.Sources(new NodeView(0), new AppliedIndex(), () -> true, Runnable::run, System::nanoTime),
            timers::add);

    /** JRaft's timer for a read outlives the node. */
    @Test
    void a_read_whose_time_runs_out_after_its_node_has_stopped_fails() {
        var silent = new NodeImpl() {
            @Override
            public void readIndex(byte[] context, ReadIndexClosure unanswered) {}
        };
        ExecutorService results = Executors.newSingleThreadExecutor();
        results.shutdown();
        var reader = new Reader<String>(silent, within -> new CompletableFuture<>(),
                new Reader.Sources(new NodeView(0), new AppliedIndex(), () -> true, results, System::nanoTime),
                _ -> {});

        assertThat(reader.readPoint(Duration.ofMillis(40))).failsWithin(Duration.ofSeconds(20)).withThrowableThat()
                .withCauseInstanceOf(ProposeFailure.Stopped.class);
    }

    @Test
    void reads_that_begin_after_a_question_has_left_share_the_next_and_never_take_its_answer() {
        CompletableFuture<ReadPoint> first = reader.readPoint(PATIENCE);
        List<CompletableFuture<ReadPoint>> others = List.of(reader.readPoint(PATIENCE), reader.readPoint(PATIENCE));
        assertThat(questions).hasSize(1);

        answer(0, 7);
        assertThat(first).isCompletedWithValue(new ReadPoint(7, 0));
        assertThat(others).noneMatch(CompletableFuture::isDone);
        assertThat(questions).hasSize(2);

        answer(1, 8);
        assertThat(others).allSatisfy(read -> assertThat(read).isCompletedWithValue(new ReadPoint(8, 0)));
        timers.forEach(Runnable::run);
        assertThat(questions).hasSize(2);
    }

    @Test
    void a_read_waits_only_so_long_for_a_question_that_gets_no_answer() {
        var _ = reader.readPoint(PATIENCE);
        CompletableFuture<ReadPoint> second = reader.readPoint(PATIENCE);

        timers.getFirst().run();
        answer(1, 8);

        assertThat(second).isCompletedWithValue(new ReadPoint(8, 0));
    }

    private void answer(int question, long index) {
        questions.get(question).setResult(index, new byte[0]);
        questions.get(question).run(Status.OK());
    }
}
