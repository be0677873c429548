package io.althing.store;

/** Admits to a cache only what was asked for twice a short while ago, so that scattered reads push nothing out. Any thread; a race costs a miss. */
final class Repeats {
    private static final int BITS = 13;

    private final int[] recent = new int[1 << BITS];

    boolean again(Object key) {
        int hash = key.hashCode();
        int slot = (hash * 0x9e3779b9) >>> (Integer.SIZE - BITS);
        // a slot holds the hash after one request, and its complement after more
        boolean twice = recent[slot] == ~hash;
        recent[slot] = twice || recent[slot] == hash ? ~hash : hash;
        return twice;
    }
}
