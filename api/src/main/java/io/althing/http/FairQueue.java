package io.althing.http;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a few requests at a time do work that takes a thread and much memory; the others wait with neither. Of the callers who wait, the one with the
 * fewest turns is next. Any thread.
 */
final class FairQueue {
    static final int AT_ONCE = 9;
    private static final int FOR_EACH = 3;

    private final Map<String, Caller> callers = new LinkedHashMap<>();
    private int going;

    private static final class Caller {
        private final Deque<Turn> waiting = new ArrayDeque<>();
        private int going;
    }

    /** One request's place. */
    final class Turn {
        private final String who;
        private final CompletableFuture<Boolean> came = new CompletableFuture<>();

        private Turn(String who) {
            this.who = who;
        }

        /** True when it is its turn, which must be ended then; false if it was given up before. */
        CompletableFuture<Boolean> came() {
            return came;
        }

        /** Does nothing once its turn has come. */
        void giveUp() {
            if (leaves(this)) {
                came.complete(false);
            }
        }

        void end() {
            ended(this);
            next();
        }
    }

    /** Puts a request of this caller in line. */
    Turn take(String who) {
        var turn = new Turn(who);
        synchronized (this) {
            callers.computeIfAbsent(who, name -> new Caller()).waiting.add(turn);
        }
        next();
        return turn;
    }

    private void next() {
        begin().ifPresent(turn -> turn.came.complete(true));
    }

    private synchronized Optional<Turn> begin() {
        return callers.values().stream()
                .filter(caller -> going < AT_ONCE && caller.going < FOR_EACH && !caller.waiting.isEmpty())
                .min(Comparator.comparingInt(caller -> caller.going)).map(caller -> {
                    going++;
                    caller.going++;
                    Turn turn = caller.waiting.remove();
                    // among equals it is the last one now
                    callers.remove(turn.who);
                    callers.put(turn.who, caller);
                    return turn;
                });
    }

    private synchronized boolean leaves(Turn turn) {
        Caller caller = callers.get(turn.who);
        boolean waited = caller != null && caller.waiting.remove(turn);
        forgetIdle(turn.who);
        return waited;
    }

    private synchronized void ended(Turn turn) {
        going--;
        Optional.ofNullable(callers.get(turn.who)).ifPresent(caller -> caller.going--);
        forgetIdle(turn.who);
    }

    private void forgetIdle(String who) {
        callers.computeIfPresent(who, (name, caller) -> caller.going == 0 && caller.waiting.isEmpty() ? null : caller);
    }
}
