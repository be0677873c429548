package io.althing.store.state;

/** Admits to a cache only what was asked for twice a short while ago, so that scattered reads push nothing out. Any thread; a race costs a miss. */
final class Repeats {
    private static final int BITS = 12;
    /** With one slot for each hash, two keys that a page reads in turn would keep each other out for ever. */
    private static final int WAYS = 4;

    private final int[] recent = new int[WAYS << BITS];

    boolean again(Object key) {
        int hash = key.hashCode();
        int first = WAYS * ((hash * 0x9e3779b9) >>> (Integer.SIZE - BITS));
        for (int slot = first; slot < first + WAYS; slot++) {
            // a slot holds the hash after one request, and its complement after more
            int seen = recent[slot];
            if (seen == hash || seen == ~hash) {
                recent[slot] = ~hash;
                return seen == ~hash;
            }
        }
        System.arraycopy(recent, first, recent, first + 1, WAYS - 1);
        recent[first] = hash;
        return false;
    }
}
