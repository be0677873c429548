package io.althing.checkpoint;

import io.althing.audit.TreeReader;
import io.althing.audit.json.MalformedException;
import io.althing.audit.note.Checkpoint;
import io.althing.audit.note.NoteKey;
import io.althing.audit.note.NoteSignature;
import io.althing.audit.note.SignedNote;
import io.althing.audit.witness.AddCheckpoint;
import io.althing.audit.witness.WitnessAnswer;
import io.althing.store.ColdStoreFault;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One cosigner as the log sees it: where it listens, which keys it may sign with, and the size it cosigned last as far as is known here.
 */
final class CosignRequest {
    private static final Logger LOG = LoggerFactory.getLogger(CosignRequest.class);
    /** A region that has not applied the size yet will have soon: it is asked again. */
    private static final int TRIES = 12;
    private static final long PAUSE_MILLIS = 100;
    private static final String MISSED = "{} gave no cosignature for size {}: {}";

    private final String name;
    private final WitnessLink link;
    private final List<NoteKey> keys;
    private final BooleanSupplier warns;
    private final AtomicLong known = new AtomicLong();

    CosignRequest(String name, WitnessLink link, List<NoteKey> keys) {
        this(name, link, keys, () -> false);
    }

    private CosignRequest(String name, WitnessLink link, List<NoteKey> keys, BooleanSupplier warns) {
        this.name = name;
        this.link = link;
        this.keys = List.copyOf(keys);
        this.warns = warns;
    }

    /** An outside witness is in no status and no metric, so only the log can tell that its cosignature is missing. */
    static CosignRequest outside(String name, WitnessLink link, NoteKey key, LogThrottle warnings) {
        return new CosignRequest(name, link, List.of(key), () -> warnings.says(name));
    }

    /** Its good cosignatures on the checkpoint; empty if it refuses or cannot be reached. Blocks; interrupting gives up. */
    List<NoteSignature> ask(TreeReader tree, SignedNote note) {
        long size = Checkpoint.parse(note.text()).head().size();
        try {
            for (int tried = 0; tried < TRIES && known.get() <= size; tried++) {
                WitnessAnswer answer = link.addCheckpoint(AddCheckpoint.of(tree, known.get(), note).bytes());
                switch (answer.status()) {
                    case 200 -> {
                        known.set(size);
                        List<NoteSignature> good = good(note, answer);
                        if (good.isEmpty()) {
                            missed(size, "its answer has no signature of the configured key");
                        }
                        return good;
                    }
                    case 409 -> known.set(Long.parseLong(answer.body().strip()));
                    case 503 -> TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                    default -> {
                        refused(size, answer);
                        return List.of();
                    }
                }
            }
            long ahead = known.getAndUpdate(last -> Math.min(last, size));
            missed(size, ahead > size
                    ? "it has cosigned a longer log, of " + ahead + " entries"
                    : "it answers 409 or 503 again and again");
        } catch (InterruptedException e) {
            // it has probably cosigned; the round trip of a 409 would make its next answer late too
            known.set(size);
            missed(size, "no answer in time");
            Thread.currentThread().interrupt();
        } catch (ColdStoreFault e) {
            // it may have gone on meanwhile, and tells its size when asked from 0
            LOG.warn("{} is not asked to cosign from size {} on: {}", name, known.getAndSet(0), e.getMessage());
        } catch (IOException | MalformedException | NumberFormatException e) {
            missed(size, e.toString());
        }
        return List.of();
    }

    /** Whether the checkpoint lacks a cosignature this cosigner could give. */
    boolean missingOn(SignedNote note) {
        return keys.stream().anyMatch(key -> note.check(key) != SignedNote.Check.GOOD);
    }

    private void refused(long size, WitnessAnswer answer) {
        String why = "it answers %d: %.200s".formatted(answer.status(), answer.body().strip().replaceAll("\\s+", " "));
        switch (answer.status()) {
            case 422 ->
                LOG.error(MISSED + ". Compare the regions with `althing audit diff`", name, size, why);
            case 403 ->
                LOG.warn(MISSED + ". Give it the log's key of the newest trust policy", name, size, why);
            default -> missed(size, why);
        }
    }

    private void missed(long size, String why) {
        LOG.atLevel(warns.getAsBoolean() ? Level.WARN : Level.DEBUG).log(MISSED, name, size, why);
    }

    private List<NoteSignature> good(SignedNote note, WitnessAnswer answer) {
        return WitnessAnswer.cosignatures(answer.body()).stream()
                .filter(line -> keys.stream().anyMatch(key -> RegionCosigner.isGood(note.text(), line, key))).toList();
    }
}
