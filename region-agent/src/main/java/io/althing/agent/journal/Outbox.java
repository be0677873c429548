package io.althing.agent.journal;

import io.althing.registry.region.JournalMark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What must still be told: the region's own acts in the journal that the registry is not known to have taken in. It is nothing but
 * the journal read in another way, so it survives what the journal survives.
 *
 * @param journal the journal's id
 */
public record Outbox(List<Letter> all, List<Letter> waiting, String journal) {
    public Outbox {
        all = List.copyOf(all);
        waiting = List.copyOf(waiting);
    }

    /** An act and its place in the journal. */
    public record Letter(long sequence, JournalAct.WentBack act) {}

    /** An outbox without letters. */
    public static Outbox empty() {
        return new Outbox(List.of(), List.of(), "");
    }

    /** What follows from the journal's entries. */
    public static Outbox of(List<JournalEntry> entries) {
        Set<Long> told = new HashSet<>();
        var all = new ArrayList<Letter>();
        for (JournalEntry entry : entries) {
            switch (entry.act()) {
                case JournalAct.WentBack act -> all.add(new Letter(entry.sequence(), act));
                case JournalAct.Told act -> told.add(act.of());
                case JournalAct.JournalledLate late -> {
                }
            }
        }
        return new Outbox(all, all.stream().filter(letter -> !told.contains(letter.sequence())).toList(),
                entries.isEmpty() ? "" : entries.getFirst().journal());
    }

    /** The sequence up to which the audit log has this journal's rollbacks, by the registry's marks of the region's journals. */
    public long reported(List<JournalMark> marks) {
        return marks.stream().filter(mark -> mark.journal().equals(journal)).mapToLong(JournalMark::sequence).max()
                .orElse(0);
    }

    /** The letters that wait, and those that the audit log lacks: a report comes after the wait, and again after a restore. */
    public List<Letter> outstanding(List<JournalMark> marks) {
        long reported = reported(marks);
        return all.stream().filter(letter -> letter.sequence() > reported || waiting.contains(letter)).toList();
    }
}
