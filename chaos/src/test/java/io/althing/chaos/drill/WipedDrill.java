package io.althing.chaos.drill;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiRequest;
import io.althing.files.Trees;
import io.althing.node.process.ProcessExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** A node loses its disk and comes back under its old name, then under a new one. */
final class WipedDrill {
    static Outcome on(LoopbackCluster cluster) throws IOException, InterruptedException {
        // a new cosigner begins only when it has heard from all others
        for (String node : cluster.nodes()) {
            Waiting.until(node + " cosigns", LoopbackCluster.STARTING, () -> cosigns(cluster, node));
        }
        String lost = Replicas.follower(cluster);
        cluster.process(lost).kill();
        Trees.delete(cluster.place(lost).data());
        List<String> findings = new ArrayList<>();
        boolean refused = refuses(cluster, lost, findings);
        replace(cluster, lost);
        Outcome equal = Replicas.compare(cluster, Acknowledged.nothing());
        findings.addAll(equal.findings());
        boolean full = cluster.admin().need(ApiRequest.get("/v1/cluster")).json().path("members").findValues("voter")
                .stream().filter(v -> v.asBoolean()).count() == 3;
        findings.add(full ? "three voters again" : "not three voters");
        return new Outcome(refused && equal.held() && full, findings);
    }

    private static boolean cosigns(LoopbackCluster cluster, String node) {
        try {
            return cluster.process(node).output().contains("cosigning audit checkpoints from size");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean refuses(LoopbackCluster cluster, String lost, List<String> findings)
            throws IOException, InterruptedException {
        cluster.startNode(lost);
        OptionalInt exit = cluster.process(lost).exitCode(LoopbackCluster.STARTING);
        String output = cluster.process(lost).output();
        boolean remedy = output.contains("remove node '" + lost + "'") && output.contains("add it as a learner");
        findings.add(lost + " ended with exit code " + (exit.isPresent() ? exit.getAsInt() : "none")
                + (remedy ? " and said what to do" : " without saying what to do"));
        if (exit.isEmpty()) {
            cluster.process(lost).kill();
        }
        return exit.isPresent() && exit.getAsInt() == ProcessExit.WIPED.code() && remedy;
    }

    /** What the refusal says: remove it, start an empty node under a new name, add it as a learner, make it a voter. */
    private static void replace(LoopbackCluster cluster, String lost)
            throws IOException, InterruptedException {
        String successor = lost + "-again";
        String region = cluster.region(lost);
        cluster.remove(lost);
        cluster.join(NodeFiles.loopback(cluster.files().home(), successor, region));
        cluster.awaitReady(successor);
    }
}
