package io.althing.artifacts;

import io.althing.registry.values.Sha256;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import io.althing.time.Poll;
import io.althing.web.Peers;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/** Waits until other nodes have fetched an artifact of this node. Any thread. */
public final class Copies {
    private static final Duration ASKING = Duration.ofSeconds(5);
    private static final long LONGEST_PAUSE_MILLIS = 500;

    private final Peers peers;
    private final IntSupplier needed;
    private final HttpClient client;

    /** @param needed how many of the peers must hold an artifact */
    public Copies(Peers peers, IntSupplier needed) {
        this.peers = peers;
        this.needed = needed;
        this.client = peers.client(ASKING);
    }

    /** With this node, as many nodes as make a majority of the voters. */
    public static Copies ofMajority(Peers peers, RegistryStore registry) {
        return new Copies(peers, () -> Math.min(peers.addresses().size(),
                (int) registry.status().members().stream().filter(StoreStatus.MemberStatus::voter).count() / 2));
    }

    /** Whether enough nodes held the artifact within the time. */
    public CompletableFuture<Boolean> await(Sha256 digest, Duration patience) {
        var missing = new AtomicInteger(needed.getAsInt());
        if (missing.get() == 0) {
            return CompletableFuture.completedFuture(true);
        }
        var enough = new CompletableFuture<Boolean>();
        peers.addresses().forEach(peer -> Thread.startVirtualThread(() -> {
            if (comesTo(peer, digest, enough) && missing.decrementAndGet() == 0) {
                enough.complete(true);
            }
        }));
        return enough.completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean comesTo(URI peer, Sha256 digest, CompletableFuture<Boolean> enough) {
        HttpRequest request = peers.request(peer.resolve("/v1/artifacts/" + digest)).HEAD().timeout(ASKING).build();
        try {
            return Poll.every(Duration.ofMillis(10)).backingOffTo(Duration.ofMillis(LONGEST_PAUSE_MILLIS)).result(
                    () -> !enough.isDone() && client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                            .handle((answer, failure) -> failure == null && answer.statusCode() == 200).join(),
                    held -> held || enough.isDone());
        } catch (InterruptedException _) {
            return false;
        }
    }
}
