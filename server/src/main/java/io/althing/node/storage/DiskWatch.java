package io.althing.node.storage;

import io.althing.node.process.Checks;
import io.althing.raft.Status;
import io.althing.raft.machine.FatalError;
import io.althing.registry.values.NodeId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks every second how full the data directory's disk is. Below 5 % or 512 MiB free a node that leads hands leadership to a
 * voter that has room, if there is one; it looks for one every ten seconds. Keeps a reserve while there is room, and
 * gives it up when the rest would not hold it a second time.
 */
public final class DiskWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final int REST_ROUNDS = 10;
    /** What has filled this disk may be filling the others, and their figures are a second old. */
    private static final int FIRST_REST = 4;

    private final Disk disk;
    private final DiskReserve reserve;
    private final Supplier<Status> status;
    private final Function<NodeId, CompletableFuture<Void>> transfer;
    private final Supplier<CompletableFuture<Set<NodeId>>> withRoom;
    private volatile Optional<DiskRoom> last = Optional.empty();
    private int handed;
    private int rest;

    /** Says how full it is. */
    public interface Disk {
        DiskRoom room() throws IOException;
    }

    /**
     * Starts nothing yet.
     *
     * @param reserve on the same disk
     * @param status how this node stands
     * @param withRoom asks which other nodes have room
     * @param transfer hands leadership over
     */
    public DiskWatch(Disk disk, DiskReserve reserve, Supplier<Status> status,
            Supplier<CompletableFuture<Set<NodeId>>> withRoom, Function<NodeId, CompletableFuture<Void>> transfer) {
        this.withRoom = withRoom;
        this.disk = disk;
        this.reserve = reserve;
        this.status = status;
        this.transfer = transfer;
    }

    /** Looks every second from now on. */
    public DiskWatch start(Checks checks) {
        checks.everySecond("the disk", this::safely);
        return this;
    }

    /** Shows what the last check found. */
    public void show(MeterRegistry meters) {
        Gauge.builder("althing.disk.low", () -> full().isPresent() ? 1 : 0)
                .description("1 while under 5 % or 512 MiB are free, and the node refuses most changes.")
                .register(meters);
        Gauge.builder("althing.disk.free", () -> last.map(room -> (double) room.usable()).orElse(Double.NaN))
                .baseUnit("bytes").description("Free space for the data directory.").register(meters);
        Gauge.builder("althing.disk.size", () -> last.map(room -> (double) room.total()).orElse(Double.NaN))
                .baseUnit("bytes").description("The size of the data directory's disk.").register(meters);
    }

    private void safely() {
        try {
            check();
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot read how full the disk is; trying again in a second: {}", e.toString());
        }
    }

    void check() throws IOException {
        DiskRoom room = disk.room();
        boolean before = full().isPresent();
        last = Optional.of(room);
        if (room.low() != before) {
            if (room.low()) {
                rest = FIRST_REST;
                LOG.warn(
                        "the disk is nearly full ({}): until 5 % and 512 MiB are free this node takes only what makes things safer, and leads only if no other has room; make room, as with `althing artifact prune`",
                        room);
            } else {
                LOG.info("the disk has room again ({})", room);
            }
        }
        rest = Math.max(0, rest - 1);
        keepReserve(room);
        if (room.low() && rest == 0) {
            handOver(status.get());
        }
    }

    private void keepReserve(DiskRoom room) throws IOException {
        if (room.low()) {
            reserve.releaseIfNeeded(room);
        } else {
            reserve.hold();
        }
    }

    /** How full the disk was at the last check, with the remedy; empty if there is room. */
    public Optional<String> full() {
        return last.filter(DiskRoom::low).map(room -> "the disk of this node is nearly full (" + room
                + "): it takes only what makes things safer or smaller; make room until 5 % and 512 MiB are free, or ask another node");
    }

    /** JRaft does not say why a write failed, and its usual remedy would throw sound data away. */
    public static FatalError blame(FatalError fatal, Path data, DiskRoom room) {
        boolean written = switch (fatal.kind()) {
            case LOG, SNAPSHOT, STATE_MACHINE, OTHER -> true;
            case DIVERGED, OLD_COPY, BUILD_TOO_OLD, DISK_FULL -> false;
        };
        return written && room.total() > 0 && room.usable() < DiskReserve.BYTES
                ? new FatalError(FatalError.Kind.DISK_FULL,
                        "the disk of " + data + " is full (" + room + "): " + fatal.detail())
                : fatal;
    }

    private void handOver(Status now) {
        List<NodeId> others = now.members().stream().filter(Status.MemberStatus::voter).map(m -> m.member().node())
                .filter(n -> !n.equals(now.self())).toList();
        if (now.role() != Status.Role.LEADER || others.isEmpty()) {
            return;
        }
        int turn = handed++;
        rest = REST_ROUNDS;
        var _ = withRoom.get().thenCompose(roomy -> {
            List<NodeId> able = others.stream().filter(roomy::contains).toList();
            if (able.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            NodeId next = able.get(turn % able.size());
            LOG.warn("leadership is handed to {} because the disk is nearly full", next);
            return transfer.apply(next);
        }).exceptionally(failure -> {
            LOG.warn("leadership could not be handed over: {}; the next voter is asked in 10 s", failure.getMessage());
            return null;
        });
    }
}
