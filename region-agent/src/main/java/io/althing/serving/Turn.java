package io.althing.serving;

import io.althing.registry.VersionId;
import io.althing.serving.HostedVersion.Outcome;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A version's turn to answer a request. On the request's event loop, but for what the version tells. */
final class Turn implements HostedVersion.Caller {
    private final Question question;
    private final ContextInternal context;
    private final RequestFacts facts;
    private final BodyLease lease;
    private final BiConsumer<Turn, Outcome> then;
    private volatile long waited;
    private volatile long longestWait = Long.MAX_VALUE;
    private volatile boolean begun;
    private volatile boolean over;
    /** 0 is the id of somebody else's timer. */
    private long timer = -1;

    /**
     * Who is asked.
     *
     * @param after how many nanoseconds after the request came
     * @param waited how many of them it waited for the requests of others
     */
    record Question(HostedVersion version, boolean candidate, long after, long waited) {}

    /** @param then takes the outcome, if the turn is not over by then */
    Turn(Question question, ContextInternal context, RequestFacts facts, BodyLease lease,
            BiConsumer<Turn, Outcome> then) {
        this.question = question;
        this.context = context;
        this.facts = facts;
        this.lease = lease;
        this.then = then;
    }

    Question question() {
        return question;
    }

    VersionId version() {
        return question.version().version();
    }

    boolean begun() {
        return begun;
    }

    /** How many nanoseconds the request waited for others, before this turn too. */
    long waited() {
        return question.waited() + waited;
    }

    /** The same in this turn alone. */
    long waitedHere() {
        return waited;
    }

    /** Whether it waited for others for most of this time. */
    boolean queued(long nanos) {
        return !begun || 2 * waited > nanos;
    }

    /** It does not begin after a longer wait than so many nanoseconds. */
    void waitsAtMost(long nanos) {
        longestWait = nanos;
    }

    @Override
    public boolean begins() {
        begun = waited <= longestWait;
        return begun && !over;
    }

    @Override
    public void waited(long nanos) {
        waited = nanos;
    }

    @Override
    public void named(String id) {
        facts.name(id);
    }

    @Override
    public void outcome(Outcome outcome) {
        context.runOnContext(back -> {
            if (!over) {
                end();
                then.accept(this, outcome);
            }
        });
    }

    @Override
    public void afterwards(Runnable act) {
        context.runOnContext(back -> act.run());
    }

    @Override
    public void finished() {
        lease.release();
    }

    void after(long nanos, Runnable act) {
        timer = context.owner().setTimer(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)), fired -> act.run());
    }

    void endAfter(long nanos, Runnable act) {
        context.owner().cancelTimer(timer);
        after(nanos, () -> {
            end();
            act.run();
        });
    }

    /** Its outcome is of no more use. */
    void end() {
        over = true;
        context.owner().cancelTimer(timer);
    }
}
