package io.althing.chaos.drill;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.cluster.Writer;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node is down until the others have dropped the log it would need. */
final class LaggardDrill {
    private static final int WRITERS = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    static Outcome on(LoopbackCluster cluster, int acknowledgements) throws IOException, InterruptedException {
        String laggard = Replicas.follower(cluster);
        cluster.process(laggard).kill();
        Path current = cluster.place(laggard).data().resolve("state").resolve("CURRENT");
        String before = Files.readString(current);
        Acknowledged acknowledged = writeAndSnapshot(cluster, acknowledgements);
        cluster.startNode(laggard);
        cluster.awaitReady(laggard);
        Outcome equal = Replicas.compare(cluster, acknowledged);
        boolean installed = !Files.readString(current).equals(before);
        ApiResponse read = cluster.client(laggard)
                .send(ApiRequest.get("/v1/models/" + NodeFiles.MODEL + "/tags/t0?consistency=local"));
        List<String> findings = new ArrayList<>(equal.findings());
        findings.add(laggard + (installed ? " installed a snapshot" : " caught up from the log alone")
                + " and answers a local read with HTTP " + read.status());
        return new Outcome(equal.held() && installed && read.ok(), findings);
    }

    /** Two snapshots on each node: the log is kept back to the one before the last. */
    private static Acknowledged writeAndSnapshot(LoopbackCluster cluster, int acknowledgements)
            throws IOException, InterruptedException {
        try (Writer writer = Writer.to(cluster, "laggard", WRITERS)) {
            for (int i = 0; i < 2; i++) {
                int enough = writer.count() + acknowledgements;
                Waiting.until("there are " + enough + " acknowledged writes", PATIENCE,
                        () -> writer.count() >= enough);
                for (String node : cluster.alive()) {
                    cluster.client(node)
                            .need(ApiRequest.post("/v1/cluster/snapshot", JsonNodes.object())
                                    .within(Duration.ofSeconds(10)));
                }
            }
            int enough = writer.count() + 1;
            Waiting.until("a write is acknowledged after the snapshot", PATIENCE, () -> writer.count() >= enough);
            return Acknowledged.by(writer);
        }
    }
}
