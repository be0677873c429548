package io.althing.cli;

import io.althing.client.ApiClient;
import io.althing.client.ArtifactFile;
import io.althing.client.UserError;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Keeps a new version's files at the region that answers: one that was lost after an upload cannot pass them on. */
final class FileSupply {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final int MOST_DOUBLINGS = 8;

    private final Supplier<ApiClient> cluster;
    private final Consumer<String> progress;
    /** By address, since a region's machine may be replaced. */
    private final Map<ArtifactFile, Set<ApiClient.Place>> holders = new LinkedHashMap<>();
    private final Map<String, Failure> failures = new HashMap<>();

    /** @param nextTry a {@link System#nanoTime} */
    private record Failure(int count, long nextTry) {}

    /** @param cluster with the addresses that hold at the moment */
    FileSupply(Supplier<ApiClient> cluster, Consumer<String> progress) {
        this.cluster = cluster;
        this.progress = progress;
    }

    /** Sends the file to the client's first region that takes it. */
    void store(ArtifactFile file, ApiClient client) {
        String region = file.store(client, progress);
        holders.computeIfAbsent(file, first -> new HashSet<>()).addAll(client.only(region).places());
    }

    /** Sends the region the files that it was not sent. After a failure, which gets one warning, calls do nothing for a growing time. */
    void sendTo(String region) {
        Failure last = failures.getOrDefault(region, new Failure(0, System.nanoTime()));
        if (System.nanoTime() - last.nextTry() < 0) {
            return;
        }
        try {
            ApiClient there = cluster.get().only(region);
            List<ArtifactFile> missing = holders.entrySet().stream()
                    .filter(held -> !held.getValue().containsAll(there.places())).map(Map.Entry::getKey).toList();
            if (!missing.isEmpty() && last.count() == 0) {
                progress.accept(region + " answers now; sending it the files that another node took");
            }
            missing.forEach(file -> store(file, there));
        } catch (UserError e) {
            if (last.count() == 0) {
                progress.accept("warning: the version stays pending while no region that has a quorum holds its files."
                        + " To send one again: althing artifact put FILE\n  " + region + ": " + e.text());
            }
            failures.put(region, new Failure(last.count() + 1,
                    System.nanoTime() + (FIRST_PAUSE.toNanos() << Math.min(last.count(), MOST_DOUBLINGS))));
        }
    }
}
