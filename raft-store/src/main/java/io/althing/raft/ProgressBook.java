package io.althing.raft;

import io.althing.files.DurableFiles;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.proto.Progress;
import io.althing.raft.proto.Run;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * How far this node and the others have come, kept in a file: a CRC-32C, then a {@link Progress}. A node tells only what no crash can take from it, so
 * one that has less than it once told runs on an old copy of its data. Any thread.
 */
final class ProgressBook {
    private static final int RUNS_KEPT = 32;

    private final Path file;
    private final Object writing = new Object();
    private volatile Progress now;
    private Progress stored;

    ProgressBook(Path file) throws IOException, StartRefused {
        this.file = file;
        this.stored = Files.exists(file) ? read(file) : Progress.getDefaultInstance();
        this.now = stored;
    }

    private static Progress read(Path file) throws IOException, StartRefused {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        if (bytes.remaining() < Integer.BYTES || bytes.getInt() != checksum(bytes.slice())) {
            throw new StartRefused(StartRefused.Kind.DAMAGED,
                    file + " is damaged. Check the disk, then replace this node: althing cluster replace (docs/operate/machines.md)");
        }
        return Progress.parseFrom(bytes);
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    Progress now() {
        return now;
    }

    /** Begins a run on data that hold this term and last index. It must be stored before anybody hears of it. */
    synchronized void begin(long id, long term, long lastIndex) {
        List<Run> runs = new ArrayList<>(now.getRunsList());
        long number = runs.isEmpty() ? 1 : runs.getLast().getNumber() + 1;
        if (!runs.isEmpty()) {
            runs.add(runs.removeLast().toBuilder().setTerm(term).setIndex(lastIndex).build());
        }
        runs.add(Run.newBuilder().setNumber(number).setId(id).setTerm(term).build());
        now = now.toBuilder().clearRuns().addAllRuns(runs.subList(Math.max(0, runs.size() - RUNS_KEPT), runs.size()))
                .build();
    }

    /** The term and the committed entry are on disk. Returns the current run. */
    synchronized Run reached(long term, long index) {
        Run before = now.getRunsList().getLast();
        Run run = before.toBuilder().setTerm(Math.max(term, before.getTerm()))
                .setIndex(Math.max(index, before.getIndex())).build();
        now = now.toBuilder().setRuns(now.getRunsCount() - 1, run).build();
        return run;
    }

    /**
     * Notes how far another node has come, unless that is less than is known of it.
     *
     * @return whether it has started since it was last noted
     */
    synchronized boolean note(String incarnation, List<Run> runs) {
        Run known = now.getOthersOrDefault(incarnation, Run.getDefaultInstance());
        if (runs.isEmpty() || missing(runs, known).isPresent()) {
            return false;
        }
        now = now.toBuilder().putOthers(incarnation, runs.getLast()).build();
        return runs.getLast().getNumber() > known.getNumber();
    }

    /** What the runs lack of the one that another node knows, a clause; empty if nothing, or if that run is too long ago to tell. */
    static Optional<String> missing(List<Run> runs, Run known) {
        if (known.getNumber() < runs.getFirst().getNumber()) {
            return Optional.empty();
        }
        Optional<Run> same = runs.stream()
                .filter(run -> run.getNumber() == known.getNumber() && run.getId() == known.getId()).findAny();
        if (same.isEmpty()) {
            return Optional.of("it was started again after the copy was made");
        }
        if (same.get().getIndex() < known.getIndex()) {
            return Optional.of(
                    "it had log entry " + known.getIndex() + ", and the copy ends at entry " + same.get().getIndex());
        }
        return same.filter(run -> run.getTerm() < known.getTerm())
                .map(run -> "it had reached term " + known.getTerm() + ", and the copy ends in term " + run.getTerm());
    }

    synchronized void refuse(String why) {
        now = now.toBuilder().setRefusal(why).build();
    }

    /** On return everything is on disk. Writes nothing if nothing has changed. */
    void store() throws IOException {
        synchronized (writing) {
            Progress next = now;
            if (!next.equals(stored)) {
                byte[] body = next.toByteArray();
                DurableFiles.replace(file, ByteBuffer.allocate(Integer.BYTES + body.length)
                        .putInt(checksum(ByteBuffer.wrap(body))).put(body).array());
                stored = next;
            }
        }
    }
}
