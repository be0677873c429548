package io.althing.raft.request;

import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells followers what is committed. JRaft does so with the next entry or heartbeat, so that after a lone write they would lag by up
 * to a quarter of the election timeout: whoever wrote through a follower would wait that long, and so would a rollback in its region.
 * Asking for a read index makes a leader send heartbeats now, and each carries the commit index.
 *
 * <p>Nobody waits at a follower for an ordinary write of the leader's own callers. That is told only if no other entry is committed within
 * {@link #PAUSE}, since the next entry brings the news for nothing.
 */
public final class CommitNews {
    public static final Duration PAUSE = Duration.ofMillis(5);

    private static final Logger LOG = LoggerFactory.getLogger(CommitNews.class);
    private static final byte[] NO_CONTEXT = {};

    private final NodeImpl node;
    private final Appender<?> appender;
    private final Consumer<Runnable> afterPause;
    private final AtomicBoolean pausing = new AtomicBoolean();
    private final AtomicBoolean telling = new AtomicBoolean();
    private final AtomicLong newest = new AtomicLong();
    private final AtomicLong told = new AtomicLong();

    /** @param afterPause runs a task when {@link #PAUSE} is over */
    public CommitNews(NodeImpl node, Appender<?> appender, Consumer<Runnable> afterPause) {
        this.node = node;
        this.appender = appender;
        this.afterPause = afterPause;
    }

    /** Does nothing unless this node leads and has nothing more to send; entries that have left do not carry the news. Never blocks, never throws. */
    public void committed(long index) {
        newest.accumulateAndGet(index, Math::max);
        if (appender.awaitedElsewhere()) {
            tell();
        } else if (node.isLeader(false) && !appender.moreFollow()) {
            tellAfterPause();
        }
    }

    private void tellAfterPause() {
        if (pausing.compareAndSet(false, true)) {
            long before = newest.get();
            afterPause.accept(() -> {
                pausing.set(false);
                if (newest.get() == before) {
                    tell();
                } else {
                    tellAfterPause();
                }
            });
        }
    }

    private void tell() {
        try {
            if (told.get() < newest.get() && node.isLeader(false) && !appender.moreFollow()
                    && telling.compareAndSet(false, true)) {
                told.set(newest.get());
                node.readIndex(NO_CONTEXT, new ReadIndexClosure() {
                    @Override
                    public void run(com.alipay.sofa.jraft.Status status, long known, byte[] context) {
                        telling.set(false);
                        if (status.isOk()) {
                            tell();
                        }
                    }
                });
            }
        } catch (IllegalStateException stopping) {
            // thrown on to JRaft's thread this would end the node as if it were broken, or keep it from ever stopping
            LOG.debug("nobody is told of index {}: {}", newest.get(), stopping.getMessage());
        }
    }
}
