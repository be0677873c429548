package io.althing.serving.gateway;

import io.althing.registry.values.VersionId;
import io.althing.serving.hosting.Admission;
import io.althing.serving.hosting.Caller;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.hosting.Outcome;
import io.althing.serving.protocol.Inbound;
import io.althing.serving.upstream.Timers;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A version's turn to answer a request. On the request's event loop, but for what the version tells. */
final class Turn implements Caller {
    private final Question question;
    private final Passage passage;
    private final Runnable release;
    private final Owner owner;
    private volatile long waited;
    private volatile boolean replaced;
    private volatile boolean begun;
    private volatile boolean over;
    private volatile Optional<String> answerId = Optional.empty();
    private volatile Optional<Inbound> refusal = Optional.empty();
    private Runnable cancel = () -> {};
    /** When its stream had its first bytes, in nanoseconds after the request came. */
    private OptionalLong firstBytes = OptionalLong.empty();
    private Timers.Timer timer = Timers.Timer.NONE;

    /**
     * Who is asked.
     *
     * @param after how many nanoseconds after the request came
     * @param waited how many of them it waited for the requests of others
     */
    record Question(HostedVersion version, boolean candidate, long after, long waited) {}

    /** Learns what comes of a turn, unless that is over. */
    @FunctionalInterface
    interface Owner {
        void outcome(Turn turn, Outcome outcome);

        /** As {@link Caller#streams}. */
        default Optional<WriteStream<Buffer>> streams(Turn turn, Map<String, List<String>> headers) {
            return Optional.empty();
        }

        /** As {@link Caller#unread}. */
        default void unread() {}
    }

    /** @param release gives the request's body back */
    Turn(Question question, Passage passage, Runnable release, Owner owner) {
        this.question = question;
        this.passage = passage;
        this.release = release;
        this.owner = owner;
    }

    /** Asks the version; unless it takes the request, the body is given back at once. */
    Admission ask(Duration patience) {
        Admission admission = question.version().ask(passage.loop(), passage.call(), patience, this);
        if (admission != Admission.TAKEN) {
            release.run();
        }
        return admission;
    }

    Question question() {
        return question;
    }

    VersionId version() {
        return question.version().version();
    }

    GatewaySettings.Patience patience() {
        return passage.patience(question.version());
    }

    boolean begun() {
        return begun;
    }

    /** How many nanoseconds the request waited for others, before this turn too. */
    long waited() {
        return question.waited() + waited;
    }

    /** How many nanoseconds the request waited for others in this turn alone. */
    long waitedHere() {
        return waited;
    }

    /** Whether its time, if it runs out, has run out in the queue. */
    boolean queued() {
        return !begun || patience().excuses(waited);
    }

    /** The nanoseconds from the request's arrival until now, or until its stream had its first bytes. */
    long took() {
        return firstBytes.orElseGet(passage::elapsed);
    }

    Optional<String> answerId() {
        return answerId;
    }

    /** What its server answered, if that had another status than 200. */
    Optional<Inbound> refusal() {
        return refusal;
    }

    /**
     * Stable has answered, so the canary does not begin it after a wait that excuses: with a queue that never empties, it would work on no other
     * requests and never be judged.
     */
    void replaced() {
        replaced = true;
    }

    @Override
    public Optional<String> requestId() {
        return Optional.of(passage.facts().requestId());
    }

    @Override
    public boolean begins() {
        begun = !replaced || !patience().excuses(waited);
        return begun && !over;
    }

    @Override
    public void waited(long nanos) {
        waited = nanos;
    }

    @Override
    public void named(String id) {
        passage.facts().name(id);
    }

    @Override
    public void identified(String id) {
        answerId = Optional.of(id);
    }

    @Override
    public void refused(Inbound answer) {
        refusal = Optional.of(answer);
    }

    @Override
    public void sent(Runnable how) {
        cancel = how;
    }

    @Override
    public Optional<WriteStream<Buffer>> streams(Map<String, List<String>> headers) {
        if (over) {
            cancel();
            return Optional.empty();
        }
        firstBytes = OptionalLong.of(passage.elapsed());
        timer.cancel();
        return owner.streams(this, headers);
    }

    @Override
    public void unread() {
        owner.unread();
    }

    @Override
    public void outcome(Outcome outcome) {
        passage.loop().run(() -> {
            if (!over) {
                end();
                owner.outcome(this, outcome);
            }
        });
    }

    @Override
    public void afterwards(Runnable act) {
        passage.loop().run(act);
    }

    @Override
    public void finished() {
        release.run();
    }

    /** Does something later, unless a stream has begun by then: that may take any time. */
    void after(long nanos, Runnable act) {
        if (firstBytes.isEmpty()) {
            timer = passage.loop().after(nanos, act);
        }
    }

    void endAfter(long nanos, Runnable act) {
        timer.cancel();
        after(nanos, () -> {
            end();
            act.run();
        });
    }

    /** Ends it if it has not begun by then. The server's own limits hold afterwards. */
    void beginWithin(long nanos, Runnable otherwise) {
        if (!begun) {
            after(nanos, () -> {
                if (!begun) {
                    end();
                    otherwise.run();
                }
            });
        }
    }

    /** The version stops working on it; an outcome follows if it had begun. */
    void cancel() {
        cancel.run();
    }

    /** Its outcome is of no more use. */
    void end() {
        over = true;
        timer.cancel();
        if (firstBytes.isPresent() || !passage.call().repeatable()) {
            cancel();
        }
    }
}
