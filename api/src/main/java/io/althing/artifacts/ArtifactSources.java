package io.althing.artifacts;

import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Sha256;
import io.althing.web.Http;
import io.althing.web.LogThrottle;
import io.althing.web.Peers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The other regions' nodes as places to fetch artifacts from. Blocks; call it on a thread of your own. */
final class ArtifactSources {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactSources.class);

    /** What a source must bring in the time given; the same as uploads. */
    private static final long LEAST = 64 << 10;

    private final HttpClient client;
    private final Peers sources;
    private final Duration timeout;
    private final Duration beginning;
    private final LongSupplier nanos;
    private final Set<URI> away = ConcurrentHashMap.newKeySet();
    private final LogThrottle refusals;
    /** Several versions and paths may name the same bytes. */
    private final Map<Sha256, CountDownLatch> fetching = new ConcurrentHashMap<>();

    /** @param timeout in which a source must get on, however long the whole artifact takes */
    ArtifactSources(HttpClient client, Peers sources, Duration timeout) {
        this(client, sources, timeout, System::nanoTime);
    }

    ArtifactSources(HttpClient client, Peers sources, Duration timeout, LongSupplier nanos) {
        this.nanos = nanos;
        this.refusals = new LogThrottle(nanos);
        this.client = client;
        this.sources = sources;
        this.timeout = timeout;
        this.beginning = client.connectTimeout().filter(time -> time.compareTo(timeout) < 0).orElse(timeout);
    }

    /** Fetches the artifact from the first source that has the right bytes; false if none has. A source that fails is logged, one that lacks it is not. */
    boolean fetch(ArtifactStore store, Artifact artifact) throws InterruptedException {
        return fetch(store, artifact, () -> {});
    }

    /** @param idle run on this thread whenever the fetch goes on waiting for a source that has not begun to answer in time */
    boolean fetch(ArtifactStore store, Artifact artifact, Runnable idle) throws InterruptedException {
        var mine = new CountDownLatch(1);
        for (CountDownLatch other = fetching.putIfAbsent(artifact.digest(), mine); other != null; other = fetching
                .putIfAbsent(artifact.digest(), mine)) {
            idle.run();
            other.await();
        }
        try {
            return store.isOnDisk(artifact.digest()) || fetchAlone(store, artifact, idle);
        } finally {
            fetching.remove(artifact.digest());
            mine.countDown();
        }
    }

    private boolean fetchAlone(ArtifactStore store, Artifact artifact, Runnable idle) throws InterruptedException {
        Deque<URI> waiting = new ArrayDeque<>(inTurn());
        Set<URI> late = new HashSet<>();
        Set<URI> lacking = new LinkedHashSet<>();
        Set<URI> askedAgain = new HashSet<>();
        // whoever sent the file to a node that hangs sends it to another one
        Alternative arrived = () -> {
            if (store.isOnDisk(artifact.digest())) {
                return true;
            }
            for (URI other : lacking) {
                if (!askedAgain.contains(other) && has(other, artifact.digest())) {
                    askedAgain.add(other);
                    waiting.addFirst(other);
                    return true;
                }
            }
            return false;
        };
        for (URI source = waiting.poll(); source != null; source = waiting.poll()) {
            var patience = new Patience(!waiting.isEmpty() && !late.contains(source), idle, arrived);
            try {
                boolean came = fetch(store, artifact, source, patience);
                answered(source);
                if (came) {
                    LOG.info("Fetched artifact {} ({} bytes) from {}", artifact.digest(),
                            store.size(artifact.digest()).orElse(0L), source);
                    return true;
                }
                lacking.add(source);
            } catch (ExecutionException e) {
                failed(artifact, source, e);
            } catch (TimeoutException e) {
                away.add(source);
                if (store.isOnDisk(artifact.digest())) {
                    return true;
                }
                boolean brief = patience.brief;
                if (brief) {
                    late.add(source);
                    waiting.add(source);
                }
                LOG.warn("less than {} bytes of artifact {} came from {} in {} s; trying the next region", LEAST,
                        artifact.digest(), source, patience.waited().toSeconds());
            } catch (IOException | ArtifactFailure e) {
                LOG.warn("artifact {} cannot be fetched from {}: {}; trying the next region", artifact.digest(), source,
                        e.getMessage());
            }
        }
        return false;
    }

    private boolean has(URI source, Sha256 digest) throws InterruptedException {
        try {
            return Http.send(client,
                    sources.request(source.resolve("/v1/artifacts/" + digest)).HEAD().timeout(beginning).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Another way to the artifact than the source that is waited for. */
    private interface Alternative {
        boolean exists() throws InterruptedException;
    }

    /** Sources that are away come last: each file would wait for a silent one anew. */
    private List<URI> inTurn() {
        Set<URI> last = Set.copyOf(away);
        return sources.addresses().stream().sorted(Comparator.comparing(last::contains)).toList();
    }

    /** A source that is away is named once, not once for each artifact and try. */
    private void failed(Artifact artifact, URI source, ExecutionException failure) {
        if (!(failure.getCause() instanceof ConnectException
                || failure.getCause() instanceof HttpConnectTimeoutException)) {
            LOG.warn("artifact {} cannot be fetched from {}: {}; trying the next region", artifact.digest(), source,
                    failure.getMessage());
        } else if (away.add(source)) {
            LOG.warn("{} cannot be reached; artifacts are fetched from the other regions until it answers", source);
        }
    }

    private void answered(URI source) {
        if (away.remove(source)) {
            LOG.info("{} can be reached again", source);
        }
    }

    private void notGiven(Artifact artifact, URI source, int status) {
        if (status != 404 && refusals.says(source + " " + status)) {
            LOG.warn(
                    "{} answers {} when asked for artifact {}; check its log, any proxy before it, and `api.token` here",
                    source, status, artifact.digest());
        }
    }

    private boolean fetch(ArtifactStore store, Artifact artifact, URI source, Patience patience)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        Sha256 digest = artifact.digest();
        try (Upload upload = store.incoming().resume(store, digest, Upload.Kind.FROM_NODE)) {
            var request = sources.request(source.resolve("/v1/artifacts/" + digest));
            long offset = upload.offset();
            if (offset > 0) {
                request.header("Range", "bytes=" + offset + "-");
            }
            var answer = client.sendAsync(request.build(), head -> {
                patience.begun();
                if (head.statusCode() == 416) {
                    // all bytes had come; the digest tells whether they are the right ones
                    return HttpResponse.BodySubscribers.replacing(true);
                } else if (head.statusCode() == 206) {
                    LOG.info("Resuming artifact {} at byte {} from {}", digest, offset, source);
                } else if (head.statusCode() == 200) {
                    restart(upload);
                } else {
                    notGiven(artifact, source, head.statusCode());
                    return HttpResponse.BodySubscribers.replacing(false);
                }
                // not the size in the registry, which somebody may have mistyped
                store.requireRoom(head.headers().firstValueAsLong("Content-Length").orElse(0));
                return new Intake(upload, patience);
            });
            try {
                if (!patience.await(answer).body()) {
                    return false;
                }
            } finally {
                answer.cancel(true);
            }
            upload.commit();
            return true;
        }
    }

    private static void restart(Upload upload) {
        try {
            upload.rewind(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Until when a source may keep silent. */
    private final class Patience {
        private final long began = nanos.getAsLong();
        private final AtomicLong came = new AtomicLong();
        private final Runnable idle;
        private final Alternative alternative;
        private volatile boolean silent = true;
        private volatile long until;
        private volatile boolean brief;

        /** @param brief whether the answer must begin in the time for connecting: an open connection does not tell that its other end is gone */
        Patience(boolean brief, Runnable idle, Alternative alternative) {
            this.alternative = alternative;
            this.idle = idle;
            this.brief = brief;
            this.until = began + (brief ? beginning : timeout).toNanos();
        }

        Duration waited() {
            return silent ? Duration.ofNanos(nanos.getAsLong() - began) : timeout;
        }

        void begun() {
            until = began + timeout.toNanos();
            brief = false;
            silent = false;
        }

        void came(int bytes) {
            if (came.addAndGet(bytes) >= LEAST) {
                came.set(0);
                until = nanos.getAsLong() + timeout.toNanos();
            }
        }

        <T> T await(Future<T> answer) throws InterruptedException, ExecutionException, TimeoutException {
            while (true) {
                try {
                    return answer.get(Math.min(until - nanos.getAsLong(), beginning.toNanos()), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (until - nanos.getAsLong() <= 0 || (silent && alternative.exists())) {
                        throw e;
                    }
                    if (silent) {
                        idle.run();
                    }
                }
            }
        }
    }

    /** Writes what comes into an upload, one buffer at a time. */
    private static final class Intake implements HttpResponse.BodySubscriber<Boolean> {
        private final Upload upload;
        private final Patience patience;
        private final CompletableFuture<Boolean> done = new CompletableFuture<>();
        private final CompletableFuture<Flow.Subscription> subscribed = new CompletableFuture<>();

        Intake(Upload upload, Patience patience) {
            this.upload = upload;
            this.patience = patience;
        }

        @Override
        public CompletionStage<Boolean> getBody() {
            return done;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscribed.complete(subscription);
            subscription.request(1);
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            Flow.Subscription subscription = subscribed.join();
            try {
                for (ByteBuffer buffer : buffers) {
                    patience.came(buffer.remaining());
                    upload.write(buffer);
                }
                subscription.request(1);
            } catch (IOException e) {
                subscription.cancel();
                done.completeExceptionally(new UncheckedIOException(e));
            } catch (ArtifactFailure e) {
                subscription.cancel();
                done.completeExceptionally(e);
            }
        }

        @Override
        public void onError(Throwable failure) {
            done.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            done.complete(true);
        }
    }
}
