package io.althing.serving;

import io.althing.registry.ModelName;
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
final class FeedbackAhead implements FeedbackSink {
    /** Observations are due within so much. */
    private static final long KEPT = Duration.ofMinutes(1).toNanos();
    private static final long ROOM = 16 << 20;
    private static final int BYTES_OF_ENTRY = 400;
    private static final int BYTES_OF_VALUE = 80;

    private final FeedbackSink sink;
    private final Predicate<ModelName> observed;
    private final LongSupplier nanoClock;
    private final Map<Name, Deque<Waiting>> byName = new HashMap<>();
    private final Deque<Waiting> byAge = new ArrayDeque<>();
    private long bytes;

    private record Name(ModelName model, Key key) {}

    /** @param doubtful whether it may be of an earlier request of the user or the session */
    private record Waiting(Name name, long since, Feedback feedback, boolean doubtful) {
        Feedback at(long now) {
            return new Feedback(feedback.model(), feedback.key(), feedback.label(), feedback.values(),
                    doubtful ? OptionalLong.of(now - since) : OptionalLong.empty());
        }
    }

    /** @param observed whether a model's requests come as observations */
    FeedbackAhead(FeedbackSink sink, Predicate<ModelName> observed, LongSupplier nanoClock) {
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
            keep(feedback, feedback.key() instanceof Key.ByUnit);
        } else if (!feedback.values().isEmpty() && (fate != Fate.JOINED || feedback.key() instanceof Key.ByUnit)) {
            // they may have met an earlier request of the user or the session; a value that is given twice counts once
            keep(new Feedback(feedback.model(), feedback.key(), Optional.empty(), feedback.values()), true);
        }
        return fate;
    }

    private void keep(Feedback feedback, boolean doubtful) {
        var waiting = new Waiting(new Name(feedback.model(), feedback.key()), nanoClock.getAsLong(), feedback,
                doubtful);
        byName.computeIfAbsent(waiting.name, name -> new ArrayDeque<>(1)).addLast(waiting);
        byAge.addLast(waiting);
        bytes += size(feedback);
        forgetOld();
    }

    private static long size(Feedback feedback) {
        return BYTES_OF_ENTRY + 2L * (feedback.key().toString().length() + feedback.label().orElse("").length())
                + feedback.values().keySet().stream().mapToLong(name -> BYTES_OF_VALUE + 2L * name.length()).sum();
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

    /** An observation was counted: what waits for it follows. */
    synchronized void counted(ModelName model, Answered request) {
        forgetOld();
        if (!byName.isEmpty()) {
            Stream.of(new Key.ByRequest(request.name().orElse(request.requestId())), new Key.ByUnit(request.unit()))
                    .flatMap(key -> Stream.ofNullable(byName.remove(new Name(model, key))))
                    .flatMap(Deque::stream).forEach(waiting -> sink.label(waiting.at(nanoClock.getAsLong())));
        }
    }
}
