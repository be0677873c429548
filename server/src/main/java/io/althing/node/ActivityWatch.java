package io.althing.node;

import io.althing.node.process.Checks;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.command.Activity;
import io.althing.store.ActivityLog;
import io.althing.store.StoreStatus;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes a node's elections and snapshots, and has its {@link ActivityLog} written. */
final class ActivityWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ActivityWatch.class);

    private final JraftStore store;
    private final ActivityLog log;
    private long term;
    private long snapshot;

    ActivityWatch(JraftStore store, ActivityLog log, Checks checks) {
        this.store = store;
        this.log = log;
        this.snapshot = store.raft().snapshotIndex();
        checks.everySecond("this node's activity for the audit log", () -> {
            look();
            log.writeDue();
        });
    }

    private synchronized void look() {
        StoreStatus status = store.status();
        if (status.leads() && status.term() > term) {
            term = status.term();
            log.note(Activity.Kind.LEADER_ELECTED, Optional.empty(), status.node() + " in term " + term);
        }
        if (store.raft().snapshotIndex() > snapshot) {
            snapshot = store.raft().snapshotIndex();
            log.note(Activity.Kind.SNAPSHOT_TAKEN, Optional.empty(), "at log index " + snapshot);
        }
    }

    @Override
    public void close() {
        try {
            look();
            log.write().thenCompose(earlier -> log.write()).get(1, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "this node stops before the audit log has confirmed its latest refusals, uploads or other activity: {}",
                    e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
