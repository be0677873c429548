package io.althing.chaos.script;

import io.althing.audit.TileSource;
import io.althing.audit.note.CheckpointReader;
import io.althing.chaos.arena.Arena;
import io.althing.chaos.audit.AuditObservation;
import io.althing.chaos.audit.AuditOracle;
import io.althing.chaos.audit.Violation;
import io.althing.chaos.check.HistoryChecks;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeStatus;
import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import io.althing.chaos.workload.LogReader;
import io.althing.chaos.workload.Observers;
import io.althing.chaos.workload.Recorder;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** After the last fault is healed and the last operation answered: waits for quiet, and writes down how everything ended. */
final class Settling {
    private static final Duration STREAMS = Duration.ofSeconds(15);
    /** The oracle reads every log whole and keeps each request id in memory. */
    private static final long MOST_VERIFIED = 200_000;

    private final Arena arena;
    private final Recorder recorder;
    private final Observers observers;
    private final Consumer<String> say;

    Settling(Arena arena, Recorder recorder, Observers observers, Consumer<String> say) {
        this.arena = arena;
        this.recorder = recorder;
        this.observers = observers;
        this.say = say;
    }

    History run() throws IOException, InterruptedException {
        return arena.shared() ? besideOthers() : alone();
    }

    /** Others may go on writing, so the history ends at a checkpoint that has all of the drill's writes. */
    private History besideOthers() throws IOException, InterruptedException {
        recorder.add(new Line.Unseen(HistoryChecks.POLICIES, "the drill edits no policy of this cluster"));
        try {
            arena.awaitEqualIndex().forEach(s -> recorder
                    .add(new Line.Replica(s.node(), s.appliedIndex(), s.chainDigest(), s.auditSize(), "")));
        } catch (UserError never) {
            recorder.add(new Line.Unseen(HistoryChecks.REPLICAS, "the nodes were never seen at one index"));
        }
        String first = arena.nodes().getFirst();
        long size = Waiting.value(first + " answers with a quorum", LoopbackCluster.STARTING, () -> caughtUp(first))
                .auditSize();
        for (String node : arena.nodes()) {
            Waiting.until(node + " serves a checkpoint of " + size + " entries", STREAMS,
                    () -> checkpoint(node).filter(lines -> Long.parseLong(lines.get(1)) >= size).isPresent());
        }
        read(first, size);
        if (size <= MOST_VERIFIED) {
            oracle();
        } else {
            recorder.add(new Line.Unseen(HistoryChecks.AUDIT,
                    "the log has " + size + " entries; verify it with `althing audit verify`"));
        }
        return upTo(size);
    }

    private History upTo(long size) {
        return new History(recorder.history().lines().stream().filter(line -> !(line instanceof Line.Streamed event)
                || Long.parseLong(event.position().substring(0, event.position().indexOf('.'))) < size).toList());
    }

    /** After a linearizable read a node has every acknowledged write. The one that leads need not be among the arena's. */
    private Optional<NodeStatus> caughtUp(String node) {
        try {
            return arena.client(node).send(ApiRequest.get("/v1/regions").within(Arena.QUICK)).ok()
                    ? arena.status(node)
                    : Optional.empty();
        } catch (UserError unreachable) {
            return Optional.empty();
        }
    }

    /** Nodes record their own activity at any time, so the log may grow before each has signed it. */
    private History alone() throws IOException, InterruptedException {
        allRun();
        List<Line.Replica> replicas = new ArrayList<>();
        List<NodeStatus> all;
        do {
            replicas.clear();
            try {
                all = arena.awaitEqualIndex();
            } catch (UserError never) {
                recorder.note(HistoryChecks.FAULTS, "the replicas never met at one index: " + never.text());
                return recorder.history();
            }
            for (NodeStatus status : all) {
                root(status).ifPresent(root -> replicas.add(new Line.Replica(status.node(), status.appliedIndex(),
                        status.chainDigest(), status.auditSize(), root)));
            }
        } while (replicas.size() < all.size());
        replicas.forEach(recorder::add);
        read(all.getLast().node(), all.getLast().auditSize());
        oracle();
        return upTo(all.getLast().auditSize());
    }

    private void read(String node, long size) throws IOException, InterruptedException {
        streams(size);
        say.accept("reading " + (size - arena.firstEntry()) + " audit entries of " + node);
        LogReader.read(arena.log(node), arena.firstEntry(), size).forEach(recorder::add);
    }

    /** The lines of the node's checkpoint: origin, size, root and more. */
    private Optional<List<String>> checkpoint(String node) {
        return Optional.of(arena.client(node).send(ApiRequest.get("/audit/checkpoint"))).filter(ApiResponse::ok)
                .map(answer -> new String(answer.body(), StandardCharsets.UTF_8).lines().toList())
                .filter(lines -> lines.size() > 2);
    }

    private void allRun() {
        for (String node : arena.nodes()) {
            arena.gone(node).ifPresent(why -> recorder.note(HistoryChecks.FAULTS, why));
        }
    }

    private void streams(long auditSize) throws InterruptedException {
        try {
            Waiting.until("every event stream has come to the end", STREAMS, () -> observers.upTo(auditSize));
        } catch (UserError inVain) {
            recorder.note(HistoryChecks.FAULTS, inVain.text());
        }
    }

    /** The root of the whole tree, which a node signs a moment after the last entry; empty if the log has grown since the status. */
    private Optional<String> root(NodeStatus status) throws InterruptedException {
        try {
            String size = Long.toString(status.auditSize());
            List<String> signed = Waiting.value(status.node() + " serves a checkpoint of all entries", STREAMS,
                    () -> checkpoint(status.node())
                            .filter(lines -> lines.get(1).equals(size) || arena.status(status.node())
                                    .filter(now -> now.auditSize() > status.auditSize()).isPresent()));
            return Optional.of(signed.get(2)).filter(root -> signed.get(1).equals(size));
        } catch (UserError inVain) {
            recorder.note(HistoryChecks.FAULTS, inVain.text());
            return Optional.of("");
        }
    }

    private void oracle() throws IOException {
        History history = recorder.history();
        SortedMap<String, TileSource> regions = new TreeMap<>();
        for (String node : arena.nodes().stream().filter(n -> arena.gone(n).isEmpty()).toList()) {
            regions.put(node, arena.log(node));
        }
        var acknowledged = history.operations().stream()
                .filter(o -> o.writes() && o.ok() && o.result().auditIndex() >= 0)
                .map(o -> new AuditObservation.AcknowledgedWrite(o.id(), o.result().auditIndex())).toList();
        List<Violation> violations = AuditOracle.judge(new AuditObservation(regions, observers.checkpoints(),
                acknowledged, List.of(), List.of(), CheckpointReader.unsigned()));
        violations.forEach(v -> recorder.note(HistoryChecks.AUDIT, v.promise() + ": " + v.what()));
        recorder.add(new Line.Noted(HistoryChecks.AUDIT, false,
                regions.size() + " logs, " + observers.checkpoints().size()
                        + " checkpoints seen, " + acknowledged.size() + " acknowledged writes looked up"));
    }
}
