package io.althing.chaos.fault;

import io.althing.chaos.arena.FaultyDisks;
import io.althing.chaos.arena.FaultyDisks.Trouble;
import io.althing.chaos.arena.ProcessArena;
import io.althing.chaos.arena.SmallDisks;
import io.althing.chaos.check.HistoryChecks;
import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.fault.Fault.Begun;
import io.althing.chaos.fault.Fault.Need;
import io.althing.client.UserError;
import io.althing.node.process.ProcessExit;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Faults of disks. */
final class DiskFaults {
    private static final Duration GIVE_UP = Duration.ofSeconds(12);

    private DiskFaults() {}

    static List<Fault> all() {
        return List.of(
                new Fault("disk-low", "fills the leader's disk until 3 % are free", Set.of(Need.SMALL_DISKS),
                        DiskFaults::low),
                new Fault("disk-full", "fills the leader's disk to the last byte", Set.of(Need.SMALL_DISKS),
                        DiskFaults::full),
                new Fault("slow-disk", "makes each of the leader's disk syncs slower (with: millis)",
                        Set.of(Need.FAULTY_DISKS), scene -> troubled(scene, Trouble.slow(scene.number("millis", 150)))),
                new Fault("hung-disk", "makes each of the leader's disk syncs take four seconds",
                        Set.of(Need.FAULTY_DISKS), scene -> troubled(scene, Trouble.slow(4_000))),
                new Fault("short-writes", "makes each write of the leader's to a file write half of its bytes",
                        Set.of(Need.FAULTY_DISKS), scene -> troubled(scene, Trouble.HALF)),
                new Fault("disk-errors", "makes each of the leader's disk syncs fail with EIO",
                        Set.of(Need.OWN_NODES, Need.FAULTY_DISKS), DiskFaults::failing),
                new Fault("bit-rot", "kills a follower, flips a byte of its files, and starts it",
                        Set.of(Need.OWN_NODES),
                        BitRot::begin));
    }

    private static SmallDisks disks(Scene scene) {
        return scene.own().machine().part(SmallDisks.class);
    }

    private static Begun low(Scene scene) throws IOException, InterruptedException {
        ProcessArena arena = scene.own();
        String leader = arena.awaitLeader();
        disks(scene).fill(leader, 3);
        try {
            Waiting.until("another than " + leader + " leads", GIVE_UP,
                    () -> arena.leader().filter(l -> !l.equals(leader)).isPresent());
        } catch (UserError stillLeads) {
            scene.recorder().note(HistoryChecks.FAULTS, "the leader's disk was nearly full and it kept leading: "
                    + stillLeads.text());
        }
        return Begun.of(leader, () -> disks(scene).empty(leader));
    }

    private static Begun full(Scene scene) throws IOException, InterruptedException {
        ProcessArena arena = scene.own();
        String leader = arena.awaitLeader();
        disks(scene).fill(leader, 0);
        return Begun.of(leader, () -> {
            disks(scene).empty(leader);
            if (ends(arena, leader)) {
                endedWell(scene, leader, "No space left");
                arena.restart(leader);
            }
        });
    }

    /** Whether a node has ended, or is fenced and about to. */
    private static boolean ends(ProcessArena arena, String node) throws InterruptedException {
        if (arena.runs(node) && arena.status(node).filter(s -> !s.fenced()).isPresent()) {
            return false;
        }
        return arena.process(node).exitCode(GIVE_UP).isPresent();
    }

    /** A node may end when its disk is full, but must say so and end as its documentation says. */
    private static void endedWell(Scene scene, String node, String reason) throws IOException {
        int exit = scene.own().process(node).process().exitValue();
        String log = scene.own().process(node).output();
        if (exit != ProcessExit.FENCED.code() || !log.contains(reason)) {
            scene.recorder().note(HistoryChecks.FAULTS, node + " ended with exit code " + exit
                    + (log.contains(reason) ? "" : " without saying: " + reason));
        }
    }

    private static Begun troubled(Scene scene, Trouble trouble) throws IOException, InterruptedException {
        String leader = scene.arena().awaitLeader();
        FaultyDisks disks = scene.own().machine().part(FaultyDisks.class);
        disks.set(leader, trouble);
        return Begun.of(leader, () -> disks.set(leader, Trouble.NONE));
    }

    /** Whoever cannot keep what it is given must not go on. */
    private static Begun failing(Scene scene) throws IOException, InterruptedException {
        Begun begun = troubled(scene, Trouble.FAILING);
        ProcessArena arena = scene.own();
        String leader = begun.detail();
        if (arena.process(leader).exitCode(GIVE_UP).isPresent()) {
            endedWell(scene, leader, "Input/output error");
        } else {
            scene.recorder().note(HistoryChecks.FAULTS, leader + " went on though its disk fails");
        }
        return Begun.of(leader, () -> {
            begun.heal().heal();
            arena.process(leader).kill();
            arena.restart(leader);
        });
    }
}
