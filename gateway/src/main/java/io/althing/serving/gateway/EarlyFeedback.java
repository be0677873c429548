package io.althing.serving.gateway;

import io.althing.registry.values.ModelName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps feedback that has overtaken the observation of its request, as it does where a router sends observations in batches. Safe for use by several
 * threads; the oldest goes when there is no room.
 */
final class EarlyFeedback implements FeedbackSink {
    /** Observations are due within so much. */
    private static final long KEPT = Duration.ofMinutes(1).toNanos();
    private static final long ROOM = 16 << 20;
    private static final int BYTES_OF_ENTRY = 400;
    private static final int BYTES_OF_VALUE = 80;

    private final FeedbackSink sink;
    private final Predicate<ModelName> observed;
    private final LongSupplier nanoClock;
    private final Kept unknown = new Kept(false);
    /** Values that have met a request, which may be an earlier one of the user or the session. Most have counted, so they must not push the others out. */
    private final Kept met = new Kept(true);

    private record Name(ModelName model, Key key) {}

    private record Waiting(Name name, long since, Feedback feedback) {}

    /** @param observed whether a model's requests come as observations */
    EarlyFeedback(FeedbackSink sink, Predicate<ModelName> observed, LongSupplier nanoClock) {
        this.sink = sink;
        this.observed = observed;
        this.nanoClock = nanoClock;
    }

    @Override
    public Fate label(Feedback feedback) {
        return observed.test(feedback.model()) ? labelOrKeep(feedback) : sink.label(feedback);
    }

    private synchronized Fate labelOrKeep(Feedback feedback) {
        Fate fate = sink.label(feedback);
        if (fate == Fate.UNKNOWN) {
            unknown.add(feedback);
        } else if (!feedback.values().isEmpty() && (fate != Fate.JOINED || feedback.key() instanceof Key.ByUnit)) {
            met.add(new Feedback(feedback.model(), feedback.key(), Optional.empty(), feedback.values()));
        }
        return fate;
    }

    /** An observation was counted: what waits for it follows. */
    synchronized void counted(ModelName model, RequestOutcome request) {
        unknown.follow(model, request);
        met.follow(model, request);
    }

    private static long size(Feedback feedback) {
        return BYTES_OF_ENTRY + 2L * (feedback.key().toString().length() + feedback.label().orElse("").length())
                + feedback.values().keySet().stream().mapToLong(name -> BYTES_OF_VALUE + 2L * name.length()).sum();
    }

    /** Feedback of one kind, in a room of its own. */
    private final class Kept {
        private final boolean givesWay;
        private final Map<Name, Deque<Waiting>> byName = new HashMap<>();
        private final Deque<Waiting> byAge = new ArrayDeque<>();
        private long bytes;

        Kept(boolean givesWay) {
            this.givesWay = givesWay;
        }

        void add(Feedback feedback) {
            var waiting = new Waiting(new Name(feedback.model(), feedback.key()), nanoClock.getAsLong(), feedback);
            byName.computeIfAbsent(waiting.name, name -> new ArrayDeque<>(1)).addLast(waiting);
            byAge.addLast(waiting);
            bytes += size(feedback);
            forgetOld();
        }

        private void forgetOld() {
            long now = nanoClock.getAsLong();
            while (!byAge.isEmpty() && (bytes > ROOM || now - byAge.getFirst().since > KEPT)) {
                Waiting oldest = byAge.removeFirst();
                Deque<Waiting> named = byName.get(oldest.name);
                if (named != null && named.getFirst().equals(oldest)) {
                    named.removeFirst();
                    if (named.isEmpty()) {
                        byName.remove(oldest.name);
                    }
                }
                bytes -= size(oldest.feedback);
            }
        }

        void follow(ModelName model, RequestOutcome request) {
            forgetOld();
            if (!byName.isEmpty()) {
                Stream.of(new Key.ByRequest(request.name().orElse(request.requestId())), new Key.ByUnit(request.unit()))
                        .flatMap(key -> Stream.ofNullable(byName.remove(new Name(model, key))))
                        .flatMap(Deque::stream).forEach(this::offer);
            }
        }

        private void offer(Waiting waiting) {
            Feedback sent = waiting.feedback;
            boolean doubtful = givesWay || sent.key() instanceof Key.ByUnit;
            sink.label(new Feedback(sent.model(), sent.key(), sent.label(), sent.values(),
                    doubtful ? OptionalLong.of(nanoClock.getAsLong() - waiting.since) : OptionalLong.empty(),
                    givesWay));
        }
    }
}
