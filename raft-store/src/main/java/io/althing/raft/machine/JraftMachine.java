package io.althing.raft.machine;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.althing.raft.snapshot.SnapshotFiles;
import io.althing.raft.snapshot.SnapshotManifest;
import io.althing.registry.BuildTooOld;
import io.althing.store.kv.KeyValueFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** JRaft's state machine over ours: batches, runs closures only after the write, fences before it reports a failure. */
public final class JraftMachine<R> extends StateMachineAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(JraftMachine.class);

    private final ReplicatedStateMachine<R> machine;
    private final Dependencies dependencies;

    /**
     * @param results completes proposals, one thread, in order
     * @param background hashes snapshot files
     */
    public record Dependencies(NodeView view, AppliedIndex applied, Executor results, Executor background,
            Events events) {}

    /** Where this node's changes of role and its end are told. */
    public interface Events {
        void leading(long term);

        void notLeading();

        void leaderChanged();

        /** The entries up to this one are about to be applied. */
        void committed(long index);

        void fatal(FatalError error);
    }

    public JraftMachine(ReplicatedStateMachine<R> machine, Dependencies dependencies) {
        this.machine = machine;
        this.dependencies = dependencies;
    }

    @Override
    public void onApply(Iterator iter) {
        ApplyBatch<R> batch = new ApplyBatch<>(machine.appliedIndex());
        while (iter.hasNext()) {
            batch.add(iter);
            if (batch.isFull()) {
                if (!write(batch, iter)) {
                    return;
                }
                iter.commit();
                batch = new ApplyBatch<>(machine.appliedIndex());
            }
            iter.next();
        }
        write(batch, iter);
    }

    /** Whether it went well; if not, the node is fenced and JRaft told. */
    private boolean write(ApplyBatch<R> batch, Iterator iter) {
        if (batch.size() == 0) {
            return true;
        }
        try {
            dependencies.events.committed(batch.lastIndex());
            Optional<Runnable> completions = batch.writeTo(machine);
            dependencies.view.termSeen(batch.lastTerm());
            dependencies.applied.advance(batch.lastIndex());
            completions.ifPresent(dependencies.results::execute);
            return true;
        } catch (IOException | RuntimeException | Error e) {
            fence(batch, e);
            iter.setErrorAndRollback(batch.size(),
                    new com.alipay.sofa.jraft.Status(RaftError.ESTATEMACHINE, "apply failed: %s", e));
            return false;
        }
    }

    private void fence(ApplyBatch<R> batch, Throwable why) {
        dependencies.view.fence();
        if (why instanceof BuildTooOld tooNew) {
            LOG.error("entries {} to {} were not applied; this node stops itself: {}", batch.firstIndex(),
                    batch.lastIndex(), tooNew.getMessage());
            dependencies.events
                    .fatal(new FatalError(FatalError.Kind.BUILD_TOO_OLD, String.valueOf(tooNew.getMessage())));
        } else {
            LOG.error("entries {} to {} could not be applied; this node stops itself", batch.firstIndex(),
                    batch.lastIndex(), why);
            dependencies.events.fatal(new FatalError(FatalError.Kind.STATE_MACHINE, why instanceof KeyValueFault fault
                    ? String.valueOf(fault.getMessage())
                    : "log entries " + batch.firstIndex() + " to " + batch.lastIndex() + " could not be applied: " + why
                            + ". The data is intact, and nothing of these entries was written. Start the node again; if it"
                            + " stops at the same entries, start a newer build on the same data: it goes on from there"));
        }
    }

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        Path dir = Path.of(writer.getPath());
        try {
            Path state = Files.createDirectory(dir.resolve(SnapshotManifest.STATE_DIR));
            machine.saveSnapshot(state);
        } catch (IOException | RuntimeException e) {
            failed(done, "the state could not be saved", e);
            return;
        }
        long index = dependencies.applied.get();
        dependencies.background.execute(() -> seal(writer, dir, done, index));
    }

    private void seal(SnapshotWriter writer, Path dir, Closure done, long index) {
        try {
            SnapshotManifest manifest = SnapshotManifest.write(dir);
            manifest.digests().forEach(
                    (name, digest) -> writer.addFile(name, LocalFileMeta.newBuilder().setChecksum(digest).build()));
            writer.addFile(SnapshotManifest.FILE, LocalFileMeta.newBuilder().build());
            dependencies.view.snapshotAt(index);
            done.run(com.alipay.sofa.jraft.Status.OK());
        } catch (IOException | RuntimeException e) {
            failed(done, "its files could not be digested", e);
        }
    }

    private static void failed(Closure done, String what, Exception e) {
        LOG.error("no snapshot was taken because {}; the log is kept, and the next snapshot is tried later", what, e);
        done.run(new com.alipay.sofa.jraft.Status(RaftError.EIO, "%s: %s", what, e));
    }

    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        long index = reader.load().getLastIncludedIndex();
        dependencies.view.snapshotAt(index);
        if (machine.ahead(index)) {
            LOG.info("the state at index {} is newer than the snapshot at index {} and is kept", machine.appliedIndex(),
                    index);
            dependencies.applied.advance(machine.appliedIndex());
            return true;
        }
        Path dir = Path.of(reader.getPath());
        try {
            machine.loadSnapshot(SnapshotFiles.verified(dir));
            dependencies.applied.advance(index);
            return true;
        } catch (BuildTooOld tooNew) {
            dependencies.view.fence();
            LOG.error("snapshot {} was not installed; this node stops itself: {}", dir, tooNew.getMessage());
            dependencies.events
                    .fatal(new FatalError(FatalError.Kind.BUILD_TOO_OLD, String.valueOf(tooNew.getMessage())));
            return false;
        } catch (IOException | RuntimeException e) {
            dependencies.view.fence();
            LOG.error("snapshot {} is damaged; remove this node and add an empty one under a new name"
                    + " (`althing cluster replace` leads through this)", dir, e);
            dependencies.events.fatal(new FatalError(FatalError.Kind.SNAPSHOT, String.valueOf(e.getMessage())));
            return false;
        }
    }

    @Override
    public void onLeaderStart(long term) {
        dependencies.view.leading(term);
        dependencies.events.leading(term);
    }

    @Override
    public void onLeaderStop(com.alipay.sofa.jraft.Status status) {
        LOG.info("no longer leading: {}", status);
        dependencies.view.notLeading();
        dependencies.events.notLeading();
    }

    @Override
    public void onStartFollowing(LeaderChangeContext ctx) {
        dependencies.view.termSeen(ctx.getTerm());
        dependencies.events.leaderChanged();
    }

    @Override
    public void onStopFollowing(LeaderChangeContext ctx) {
        dependencies.events.leaderChanged();
    }

    @Override
    public void onError(RaftException e) {
        dependencies.view.fence();
        FatalError.Kind kind = switch (e.getType()) {
            case ERROR_TYPE_STATE_MACHINE -> FatalError.Kind.STATE_MACHINE;
            case ERROR_TYPE_LOG, ERROR_TYPE_META, ERROR_TYPE_STABLE -> FatalError.Kind.LOG;
            case ERROR_TYPE_SNAPSHOT -> FatalError.Kind.SNAPSHOT;
            case ERROR_TYPE_NONE -> FatalError.Kind.OTHER;
        };
        LOG.error("this node stops itself and must be restarted: {}", e.getStatus());
        dependencies.events.fatal(new FatalError(kind, e.getStatus().getErrorMsg()));
    }
}
