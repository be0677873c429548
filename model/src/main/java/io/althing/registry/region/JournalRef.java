package io.althing.registry.region;

import io.althing.registry.values.RolloutId;

/** Where a local act stands in its region's own journal: replays are recognised by it. */
public record JournalRef(String journal, long sequence) {
    /** @throws IllegalArgumentException if the journal has no name or the sequence is not positive */
    public JournalRef {
        if (journal.isBlank() || sequence < 1) {
            throw new IllegalArgumentException("a journal reference needs a name and a sequence of 1 or more");
        }
    }

    /**
     * A verdict on a rollout. The registry takes nothing from a journal that is older than what it has, so each rollout's verdicts are a journal of
     * their own, and wait for no others.
     */
    public static JournalRef of(String journal, RolloutId rollout, long sequence) {
        return new JournalRef(journal + "/" + rollout, sequence);
    }
}
