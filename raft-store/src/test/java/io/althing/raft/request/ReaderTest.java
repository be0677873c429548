package io.althing.raft.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import io.althing.raft.machine.AppliedIndex;
import io.althing.raft.machine.NodeView;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** JRaft's timer for a read outlives the node. */
class ReaderTest {
    @Test
    void a_read_whose_time_runs_out_after_its_node_has_stopped_fails() {
        var silent = new NodeImpl() {
            @Override
            public void readIndex(byte[] context, ReadIndexClosure unanswered) {}
        };
        ExecutorService results = Executors.newSingleThreadExecutor();
        results.shutdown();
        var reader = new Reader<String>(silent, within -> new CompletableFuture<>(),
                new Reader.Sources(new NodeView(0), new AppliedIndex(), () -> true, results, System::nanoTime));

        assertThat(reader.readPoint(Duration.ofMillis(40))).failsWithin(Duration.ofSeconds(20)).withThrowableThat()
                .withCauseInstanceOf(ProposeFailure.Stopped.class);
    }
}
