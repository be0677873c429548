package io.althing.http;

import io.althing.registry.values.Actor;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;

/**
 * How much one caller may have going on at a node at the same time, so that nobody takes it from the others. Agents are not counted:
 * they keep regions safe. Any thread.
 */
final class CallerLimits {
    /** For the bodies of all requests of one kind: a quarter of what this process may use. */
    private static final long ROOM = Runtime.getRuntime().maxMemory() / 4;
    private static final String PLACE = "althing.place";
    private static final String WHO = "althing.who";
    /** A smaller answer fits into what the system keeps for its connection. */
    private static final int LARGE = 64 << 10;
    /** Counted by themselves: a load balancer asks these from the address that its strangers come from. */
    private static final Set<String> PROBES = Set.of("/healthz", "/readyz");

    private final Map<String, Long> going = new ConcurrentHashMap<>();

    /** What is counted, each by itself. */
    enum Kind {
        /** Requests that wait for their answers. */
        REQUESTS(256, "requests"),
        /** Requests that take a version away from users. A caller's other work never keeps them out. */
        EMERGENCIES(256, "rollbacks and stops"),
        /** Event streams, which stay open. */
        STREAMS(32, "event streams");

        private final int most;
        private final String words;

        /** The kind of an operation of the API's document. */
        static Kind of(String operation) {
            return switch (operation) {
                case "rollbackModel", "stopServing", "abortRollout", "pauseRollout", "callRollbackVote",
                        "freezeRollouts" ->
                    EMERGENCIES;
                default -> REQUESTS;
            };
        }

        Kind(int most, String words) {
            this.most = most;
            this.words = words;
        }
    }

    /** Counts a request until it is answered, or says why it has to wait. */
    Optional<Problem> enter(RoutingContext context, Actor actor, Kind kind) {
        if (isFree(actor)) {
            return Optional.empty();
        }
        String who = who(context, actor);
        String key = (PROBES.contains(context.normalizedPath()) ? "PROBES" : kind) + " " + who;
        if (!take(key, 1, kind.most)) {
            giveBack(key, 1);
            return Optional.of(Problem.of("overloaded", 429, "'" + who + "' has " + kind.most + " " + kind.words
                    + " going on at this node; wait for their end, or ask another node"));
        }
        var held = new AtomicBoolean(true);
        Runnable place = () -> {
            if (held.getAndSet(false)) {
                giveBack(key, 1);
            }
        };
        context.put(PLACE, place).put(WHO, who);
        context.addEndHandler(done -> place.run());
        return Optional.empty();
    }

    /** The answer broke off. Vert.x calls no end handler if that happens while it sends a file. */
    void brokeOff(RoutingContext context) {
        Optional.ofNullable(context.<Runnable>get(PLACE)).ifPresent(Runnable::run);
    }

    /** Takes memory for parts of a body until the request is answered; says no where all bodies, or this caller's, have too much already. */
    IntPredicate room(RoutingContext context, Actor actor, Kind kind) {
        if (isFree(actor)) {
            return bytes -> true;
        }
        String all = "BYTES " + kind;
        String own = all + " " + who(context, actor);
        var held = new AtomicLong();
        context.addEndHandler(done -> {
            giveBack(own, held.get());
            giveBack(all, held.get());
        });
        return bytes -> {
            held.addAndGet(bytes);
            boolean ownRoom = take(own, bytes, ROOM / 4);
            return take(all, bytes, ROOM) && ownRoom;
        };
    }

    /** Why a reader cannot have an answer of this size now: it has yet to take in too much of earlier ones. */
    Optional<Problem> unread(RoutingContext context, int bytes) {
        return unsent(context, bytes).map(going::get).filter(earlier -> earlier + bytes > ROOM / 4)
                .map(earlier -> Problem.of("overloaded", 429, "'" + context.get(WHO) + "' has yet to take in " + earlier
                        + " bytes of earlier answers at this node; read them, or ask for less at once"));
    }

    /** Counts an answer until it has left, or its connection has ended. */
    void sending(RoutingContext context, int bytes, Future<Void> sent) {
        unsent(context, bytes).ifPresent(key -> {
            going.merge(key, (long) bytes, Long::sum);
            sent.onComplete(over -> giveBack(key, bytes));
        });
    }

    private static Optional<String> unsent(RoutingContext context, int bytes) {
        return Optional.ofNullable(context.<String>get(WHO)).filter(who -> bytes >= LARGE).map(who -> "UNSENT " + who);
    }

    private static boolean isFree(Actor actor) {
        return actor.kind() == Actor.Kind.AGENT || actor.kind() == Actor.Kind.NODE;
    }

    static String who(RoutingContext context, Actor actor) {
        return actor.kind() == Actor.Kind.ANONYMOUS
                ? "at " + context.request().remoteAddress().hostAddress()
                : actor.id();
    }

    private boolean take(String key, long amount, long most) {
        return going.merge(key, amount, Long::sum) <= most;
    }

    private void giveBack(String key, long amount) {
        going.computeIfPresent(key, (name, count) -> count == amount ? null : count - amount);
    }
}
