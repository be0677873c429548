package io.althing.node.storage;

import java.nio.file.Path;

/**
 * How full a disk is.
 *
 * @param usable bytes this process may still write
 * @param total bytes the disk has
 */
public record DiskRoom(long usable, long total) {
    private static final long ONE_IN = 20;
    private static final long FLOOR = 512L << 20;

    /** Not by {@code Files.getFileStore}, which fails in a chroot whose root is no mount point. Zeros if the directory is missing. */
    public static DiskRoom of(Path directory) {
        return new DiskRoom(directory.toFile().getUsableSpace(), directory.toFile().getTotalSpace());
    }

    /** Whether less than 5 % or 512 MiB are free: a leader whose disk fills up would take the cluster's writes down with it. */
    boolean low() {
        return usable < reserve(total);
    }

    /** How much of a disk is left alone. Artifacts leave more than that, so that uploads alone never make a disk look full. */
    static long reserve(long total) {
        return Math.max(total / ONE_IN, FLOOR);
    }

    @Override
    public String toString() {
        return (usable >> 20) + " of " + (total >> 20) + " MiB free";
    }
}
