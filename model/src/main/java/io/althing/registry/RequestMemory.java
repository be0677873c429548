package io.althing.registry;

import io.althing.registry.values.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a request was answered with, kept so that asking again gives the same answer.
 *
 * @param body digest of the request's command and precondition
 * @param auditIndex its place in the audit log, if it has one
 */
public record RequestMemory(Sha256 body, long index, Optional<Long> auditIndex, Optional<Rejection> rejection) {
    /**
     * Requests of one agreed time that follow each other in the queue of things to forget. It lies at the place of the first.
     *
     * @param key of the first
     */
    public record Slot(String key, long agreedMillis, List<String> later) {
        public Slot {
            later = List.copyOf(later);
        }

        public int size() {
            return 1 + later.size();
        }

        public Slot with(String next) {
            List<String> all = new ArrayList<>(size());
            all.addAll(later);
            all.add(next);
            return new Slot(key, agreedMillis, all);
        }
    }

    /**
     * The queue's ends, counted in requests: {@code head} is the next to forget, {@code tail} the next free.
     *
     * @param newest the slot before the tail, which the next request may join; it is not in the queue's table yet
     */
    public record Bounds(long head, long tail, Optional<Slot> newest) {}
}
