package io.althing.backup;

import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a backup holds. It is written last: without it there is no backup.
 *
 * @param name sorts by time
 * @param at it has every write that was acknowledged before; for a survivor without a quorum, the time of its last log entry
 * @param region whose node gave the state
 * @param index the last log index in it
 * @param entries size of its audit log
 * @param root of its audit log, in base64
 * @param cosigned how many of the entries a cosigned checkpoint covers
 * @param state digest of the file with the state
 * @param files how many artifacts it has
 * @param bytes their size
 * @param missing artifacts that the registry names and that could not be copied
 */
public record Manifest(String name, String cluster, Instant at, String region, long index, long entries, String root,
        long cosigned, Sha256 state, long files, long bytes, List<NamedFile> missing) {

    /** For people. */
    public String summary() {
        return "backup " + name + " of " + cluster + ": " + entries + " audit entries, root " + root + ", " + files
                + " files, " + size(bytes)
                + (cosigned < entries ? "\n  the last " + (entries - cosigned) + " entries were not cosigned yet" : "")
                + missing.stream().filter(NamedFile::kept)
                        .map(file -> "\n  missing, since the local disk had no room or no region gave it: "
                                + file.use())
                        .collect(Collectors.joining());
    }

    /** Whether it has every file that the regions were to keep. */
    public boolean complete() {
        return missing.stream().noneMatch(NamedFile::kept);
    }

    /**
     * With the missing files that a later backup has stored.
     *
     * @param stored the sizes of artifacts in bytes, by their digests
     */
    public Manifest having(Map<String, Long> stored) {
        List<NamedFile> found = missing.stream().filter(file -> file.isIn(stored)).toList();
        return new Manifest(name, cluster, at, region, index, entries, root, cosigned, state, files + found.size(),
                bytes + found.stream().mapToLong(file -> stored.getOrDefault(file.digest().value(), 0L)).sum(),
                missing.stream().filter(file -> !file.isIn(stored)).toList());
    }

    public static String size(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
    }
}
