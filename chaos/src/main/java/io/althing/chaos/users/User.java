package io.althing.chaos.users;

import org.jspecify.annotations.Nullable;

/** One user as the region's people know them, and what is remembered of them. */
final class User {
    final String name;
    final boolean named;
    final boolean tester;
    /** What is special about the user's input, see {@link Models}. */
    final int traits;
    /** The last weight of a rollout under which the user came, and the side they were on. */
    Account.@Nullable Split split;
    boolean canary;
    /** The last one under which a version took the user's request. */
    Account.@Nullable Split counted;
    /** Whether versions took requests of the user under several weights. */
    boolean returned;
    boolean met;
    /** Whether the new version took a request of the user. */
    boolean tried;
    boolean labelled;
    boolean bought;

    User(String name, boolean named, boolean tester, int traits) {
        this.name = name;
        this.named = named;
        this.tester = tester;
        this.traits = traits;
    }

    /** Whether the user belongs into the comparison as one and the same. */
    boolean compared() {
        return named && !tester;
    }
}
