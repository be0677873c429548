package io.althing.agent.link;

import java.util.Optional;
import java.util.Set;

/** What the registry said, or why it said nothing. */
public sealed interface RegistryAnswer<T> {
    /**
     * It holds.
     *
     * @param index the log index the answer is based on
     */
    record Accepted<T>(T value, long index) implements RegistryAnswer<T> {}

    /**
     * Refused: the same request will be refused again.
     *
     * @param rule a stable word
     * @param detail in words for people
     */
    record Rejected<T>(String rule, String detail) implements RegistryAnswer<T> {
        /** The node takes only what makes things safer. That says nothing about its quorum. */
        public static final String DISK_FULL = "disk-full";
        /** The node takes no step forward; it has its quorum, too. */
        public static final String REPLICAS_DIFFER = "replicas-differ";
        /** In place of a view: the nodes hand their data over, and nothing is decided anywhere meanwhile. */
        public static final String HANDING_OVER = "handing-over";
        private static final Set<String> PASSING = Set.of("bad-signature", "bad-token", "authentication-required",
                "not-permitted", "body-too-slow", "request-id-reused", "lease-lost", "frozen", DISK_FULL,
                REPLICAS_DIFFER);
        /** Begins the rule of an answer that is not the registry's own, but that of a proxy before it. */
        public static final String FOREIGN = "status-";

        /** Whether the cause is none of what was said, such as a key not registered yet, so that it may be taken when it is said anew. */
        public boolean passing() {
            return PASSING.contains(rule) || rule.startsWith(FOREIGN);
        }
    }

    /** It did not happen, and nobody can say when it could: no quorum, no connection, too busy. Ask again later. */
    record NotNow<T>(String detail) implements RegistryAnswer<T> {}

    /** It may have happened. Ask again with the same request id. */
    record Unknown<T>(String detail) implements RegistryAnswer<T> {}

    /** The value if it holds. */
    default Optional<T> held() {
        return this instanceof Accepted<T> accepted ? Optional.of(accepted.value()) : Optional.empty();
    }

    /** For a log line. */
    default String words() {
        return switch (this) {
            case Accepted<T> a -> "accepted at index " + a.index();
            case Rejected<T> r -> "refused (" + r.rule() + "): " + r.detail();
            case NotNow<T> n -> "not possible now: " + n.detail();
            case Unknown<T> u -> "outcome unknown: " + u.detail();
        };
    }
}
