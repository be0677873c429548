package io.althing.agent.journal;

import io.althing.codec.RecordJson;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads a journal's file and checks its chain. */
final class JournalReader {
    static final Sha256 NOTHING = new Sha256("0".repeat(64));

    private final String name;
    private final Region region;
    private final RecordJson json;
    private final List<JournalEntry> entries = new ArrayList<>();
    private Sha256 last = NOTHING;
    private int length;

    JournalReader(String name, Region region, RecordJson json) {
        this.name = name;
        this.region = region;
        this.json = json;
    }

    /**
     * Reads all whole lines. A last line that did not reach the disk as a whole was never acted upon, and is left out: its line feed is missing, or
     * after a power cut there are zeros in it, which no entry has.
     */
    void read(byte[] bytes) throws JournalDamagedException {
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                byte[] line = Arrays.copyOfRange(bytes, length, i);
                if (i == bytes.length - 1 && hasZeros(line)) {
                    return;
                }
                take(line);
                length = i + 1;
            }
        }
    }

    private static boolean hasZeros(byte[] line) {
        for (byte one : line) {
            if (one == 0) {
                return true;
            }
        }
        return false;
    }

    private void take(byte[] line) throws JournalDamagedException {
        JournalEntry entry;
        try {
            entry = json.read(JournalEntry.class, line, RecordJson.Reading.EXACT);
        } catch (RecordJson.Problem e) {
            throw damaged("is no journal entry (" + e.getMessage() + ")");
        }
        if (!entry.region().equals(region)) {
            throw damaged("belongs to region " + entry.region() + ", not to " + region);
        }
        boolean follows = entry.sequence() == entries.size() + 1 && entry.previous().equals(last)
                && (entries.isEmpty() || entries.get(0).journal().equals(entry.journal()));
        if (!follows) {
            throw damaged("does not follow the line before it");
        }
        entries.add(entry);
        last = Blob.of(line).digest();
    }

    private JournalDamagedException damaged(String what) {
        return new JournalDamagedException("journal " + name + ": line " + (entries.size() + 1) + " " + what
                + "; the file was changed from outside, or a build from before the first stored format wrote it. Keep it for the inquiry, move it away, and abort or roll back this region's"
                + " running rollouts before starting with a new one");
    }

    List<JournalEntry> entries() {
        return entries;
    }

    /** Digest of the last line. */
    Sha256 last() {
        return last;
    }

    /** How many bytes of the file count. */
    int length() {
        return length;
    }
}
