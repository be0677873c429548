package io.althing.cli.catalog;

import io.althing.client.ApiClient;
import io.althing.client.ApiResponse;
import io.althing.client.ArtifactFile;
import io.althing.client.UserError;
import io.althing.registry.ModelVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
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
    private Duration betweenDoubts = FIRST_PAUSE.multipliedBy(2);
    private OptionalLong nextDoubt = OptionalLong.empty();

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

    /**
     * Sends the files to the region that gave this answer about the pending version, unless it was sent them. After a failure, which gets one warning,
     * calls do nothing for a growing time.
     */
    void sendTo(ApiResponse pending) {
        String region = pending.region();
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
            (isDoubtful(pending) ? List.copyOf(holders.keySet()) : missing).forEach(file -> store(file, there));
        } catch (UserError e) {
            if (last.count() == 0) {
                progress.accept("warning: the version stays pending while no region that has a quorum holds its files."
                        + " To send one again: althing artifact put FILE\n  " + region + ": " + e.text());
            }
            failures.put(region, new Failure(last.count() + 1,
                    System.nanoTime() + (FIRST_PAUSE.toNanos() << Math.min(last.count(), MOST_DOUBLINGS))));
        }
    }

    /** Behind a load balancer, the node that took the files may be gone although its address answers. No region verifies them then. */
    private boolean isDoubtful(ApiResponse pending) {
        long now = System.nanoTime();
        boolean due = nextDoubt.isPresent() && now - nextDoubt.getAsLong() >= 0;
        if (due || nextDoubt.isEmpty()) {
            nextDoubt = OptionalLong.of(now + betweenDoubts.toNanos());
            betweenDoubts = betweenDoubts.multipliedBy(betweenDoubts.toMinutes() < 2 ? 2 : 1);
        }
        return due && pending.as(ModelVersion.class).verifiedIn().isEmpty();
    }
}
