package io.althing.chaos.arena;

import io.althing.chaos.cluster.Cluster;
import io.althing.chaos.cluster.NodeFiles;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A cluster as a scripted drill sees it: with a network that can be hurt, and a place for the workload. */
public interface Arena extends Cluster {
    /** The election timeout of its nodes. */
    Duration electionTimeout();

    /** The network between them. */
    Links network();

    /** How the certificates of the API are checked; empty without an authority of its own. */
    default Optional<SSLContext> tls() {
        return Optional.empty();
    }

    /** The model whose tags and aliases the workload writes. */
    default String registerModel() {
        return NodeFiles.MODEL;
    }

    /** Whether other people use the cluster, before the drill and during it. */
    default boolean shared() {
        return false;
    }

    /** The index of the first audit entry that the drill reads. */
    default long firstEntry() {
        return 0;
    }

    /** Takes note that a fault has failed. A {@link #shared} arena refuses further harm from then on, and still heals. */
    default void faultFailed(Exception why) {}

    /** Whether the drill was stopped, and what it wrote is being cleared away. */
    default boolean stopped() {
        return false;
    }
}
