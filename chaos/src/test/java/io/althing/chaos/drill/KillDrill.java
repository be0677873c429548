package io.althing.chaos.drill;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.cluster.Writer;
import java.io.IOException;
import java.time.Duration;

/** Each node is killed in turn under load and started again, then all at once. */
final class KillDrill {
    private static final int WRITERS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    /** At full speed the writers leave a starting node so little of two cores that it hardly catches up. */
    private static final Duration WHILE_STARTING = Duration.ofMillis(150);

    static Outcome on(LoopbackCluster cluster, int acknowledgements) throws IOException, InterruptedException {
        Acknowledged acknowledged;
        try (Writer writer = Writer.to(cluster, "kill", WRITERS)) {
            for (String node : cluster.nodes()) {
                awaitMore(writer, acknowledgements);
                cluster.process(node).kill();
                awaitMore(writer, 1);
                writer.pause(WHILE_STARTING);
                cluster.startNode(node);
                cluster.awaitReady(node);
                writer.pause(Duration.ZERO);
            }
            awaitMore(writer, acknowledgements);
            cluster.killAll();
            acknowledged = Acknowledged.by(writer);
        }
        cluster.startAll();
        cluster.awaitReady();
        return Replicas.compare(cluster, acknowledged);
    }

    private static void awaitMore(Writer writer, int more) throws InterruptedException {
        int enough = writer.count() + more;
        Waiting.until("there are " + enough + " acknowledged writes", PATIENCE, () -> writer.count() >= enough);
    }
}
