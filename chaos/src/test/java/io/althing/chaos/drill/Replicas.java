package io.althing.chaos.drill;

import io.althing.chaos.cluster.AuditReadBack;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeStatus;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares a quiet cluster's replicas with each other and with what was acknowledged. */
final class Replicas {
    private Replicas() {}

    /** A node that does not lead. */
    static String follower(LoopbackCluster cluster) throws InterruptedException {
        String leader = cluster.awaitLeader();
        return cluster.nodes().stream().filter(name -> !name.equals(leader)).findFirst().orElseThrow();
    }

    /** Whether all running nodes have equal digests and audit logs, and each acknowledged write has exactly one entry on each. */
    static Outcome compare(LoopbackCluster cluster, Acknowledged acknowledged)
            throws IOException, InterruptedException {
        List<NodeStatus> all = cluster.awaitEqualIndex();
        List<String> findings = new ArrayList<>();
        long digests = all.stream().map(NodeStatus::chainDigest).distinct().count();
        findings.add(all.size() + " nodes at index " + all.getFirst().appliedIndex() + ": "
                + (digests == 1 ? "equal chain digests" : digests + " different chain digests"));
        long roots = checkpoints(cluster, all).stream().distinct().count();
        findings.add(roots == 1 ? "equal audit tree roots" : roots + " different audit trees");
        boolean held = digests == 1 && roots == 1;
        for (NodeStatus status : all) {
            AuditReadBack.Tally tally = AuditReadBack.compare(cluster.api(status.node()), status.auditSize(),
                    acknowledged.requestId(), acknowledged.numbers());
            findings.add(status.node() + ": " + acknowledged.numbers().cardinality() + " acknowledged writes, "
                    + tally.missing() + " missing and " + tally.repeated() + " repeated among " + tally.entries()
                    + " audit entries");
            held &= tally.exactlyOnce();
        }
        return new Outcome(held, findings);
    }

    /** Each node's size and root, once all serve a checkpoint of one size. A new leader adds an entry of its own, so that size may be larger. */
    private static List<List<String>> checkpoints(LoopbackCluster cluster, List<NodeStatus> all)
            throws InterruptedException {
        long least = all.stream().mapToLong(NodeStatus::auditSize).max().orElseThrow();
        return Waiting.value("all nodes serve a checkpoint of the same size, at least " + least,
                LoopbackCluster.STARTING, () -> {
                    List<List<String>> heads = new ArrayList<>();
                    for (NodeStatus status : all) {
                        ApiResponse answer = cluster.client(status.node()).send(ApiRequest.get("/audit/checkpoint"));
                        if (!answer.ok()) {
                            return Optional.empty();
                        }
                        heads.add(new String(answer.body(), StandardCharsets.UTF_8).lines().skip(1).limit(2).toList());
                    }
                    List<Long> sizes = heads.stream().map(head -> Long.parseLong(head.getFirst())).distinct().toList();
                    return sizes.size() == 1 && sizes.getFirst() >= least ? Optional.of(heads) : Optional.empty();
                });
    }
}
