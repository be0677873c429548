package io.althing.serving.hosting;

import io.althing.registry.values.VersionId;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OutputCheck;
import io.althing.serving.oip.RequestFit;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.protocol.Call;
import io.althing.serving.protocol.Served;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.upstream.Loop;
import io.althing.serving.upstream.Remote;
import io.althing.serving.upstream.UpstreamModel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A loaded version, and the requests that it has. Those beyond the length of its queue are refused at once. */
public final class HostedVersion {
    private static final Logger LOG = LoggerFactory.getLogger(HostedVersion.class);
    private static final int CLOSED = Integer.MIN_VALUE / 2;

    private final Host host;
    private final LoadedModel loaded;
    private final Work work;
    private final Duration timeout;
    private final AtomicInteger inFlight = new AtomicInteger();
    private final CountDownLatch freed = new CountDownLatch(1);
    private volatile Fit fit;

    /** @param none whether it changes no request */
    private record Fit(RequestFit requests, boolean none) {}

    /**
     * @param declared what the version was registered to read and write
     * @param threads as the capacity has them; shut down with the version
     */
    public HostedVersion(Served version, ModelSchema declared, Capacity capacity, ExecutorService threads,
            LongSupplier nanoClock, BodyRoom room) {
        this.loaded = version.loaded();
        ModelSchema schema = loaded.schema().withOptionalOf(declared);
        this.host = new Host(new Served(version.model(), version.version(), schema, loaded, version.platform()),
                new VersionAnswers(version.model(), version.version(), schema,
                        new OutputCheck(loaded.schema(), loaded.blame())),
                new Pace(nanoClock), threads, room, nanoClock);
        this.fit = fit(ModelSchema.UNKNOWN);
        if (loaded instanceof Remote remote) {
            this.work = new RemoteWork(host, remote, capacity);
            this.timeout = remote.upstream().endpoint().timeout();
        } else {
            this.work = new LocalWork(host, capacity.threads());
            this.timeout = Duration.ZERO;
        }
    }

    public Served served() {
        return host.served();
    }

    public VersionId version() {
        return served().version();
    }

    /** How long its backend lets a request take; zero if it does not say. */
    public Duration timeout() {
        return timeout;
    }

    /** A question that blocks, and answers why the version is not there now; empty if the agent runs it and knows that it is. */
    public Optional<Supplier<Optional<String>>> probe() {
        return loaded instanceof Remote other ? Optional.of(other::missing) : loaded.down().map(_ -> loaded::down);
    }

    /** Why users cannot be divided between this version and a canary. */
    public Optional<String> unmixable(HostedVersion canary) {
        return loaded instanceof Remote own && canary.loaded instanceof Remote other
                ? own.unmixable(other)
                : Optional.empty();
    }

    public ModelSchema schema() {
        return served().schema();
    }

    public void allow(ModelSchema additions) {
        fit = fit(additions);
    }

    private Fit fit(ModelSchema additions) {
        return new Fit(new RequestFit(schema(), additions),
                additions.equals(ModelSchema.UNKNOWN) && schema().inputs().stream().noneMatch(TensorSpec::optional));
    }

    /**
     * Asks; on the request's event loop.
     *
     * @param time how long somebody waits for the outcome
     */
    public Admission ask(Loop loop, Call call, Duration time, Caller caller) {
        long now = host.now();
        if (loaded.restarting()) {
            return Admission.RESTARTING;
        }
        if (work.stuck(now)) {
            return Admission.STUCK;
        }
        if (inFlight.getAndUpdate(count -> count < 0 ? count : count + 1) < 0) {
            return Admission.CLOSED;
        }
        pace().begins();
        Fit own = fit;
        Admission admission = work
                .take(new Work.Request(loop, call, own.requests(), own.none(), now, time, caller, () -> {
                    caller.finished();
                    ended();
                }));
        if (admission != Admission.TAKEN) {
            ended();
        }
        return admission;
    }

    public boolean restarting() {
        return loaded.restarting();
    }

    /** Whether its requests wait until it is loaded again. */
    public boolean loading() {
        return loaded.loading();
    }

    /** Whether a request that runs takes longer than that: then the model is slow, and not only asked too often. */
    public boolean slowerThan(Duration usual) {
        return work.slowerThan(usual, host.now());
    }

    /** Whether it clearly bears less load than another version; to be asked for each request that it had no room or time for. */
    public boolean behind(HostedVersion other, Duration deadline) {
        return pace().behind(other.pace(), deadline);
    }

    private Pace pace() {
        return host.pace();
    }

    /** The last one that ends after the version was stopped frees the model. */
    private void ended() {
        pace().ends();
        if (inFlight.decrementAndGet() == CLOSED) {
            free();
        }
    }

    private void free() {
        host.threads().shutdown();
        loaded.close();
        freed.countDown();
    }

    /** What fits requests to it. */
    public RequestFit requestFit() {
        return fit.requests();
    }

    /** Takes no more requests. The model is freed when the last one has ended, however long that takes. */
    public void stop() {
        if (inFlight.getAndUpdate(now -> now < 0 ? now : now + CLOSED) == 0) {
            free();
        }
    }

    /** Whether a request may take as long as its answer goes on. */
    public boolean streams() {
        return loaded instanceof Remote && !(loaded instanceof UpstreamModel);
    }

    /**
     * Takes no more requests and waits for those it has.
     *
     * @return whether all of them ended in time and the model is freed
     */
    public boolean close(Duration time) {
        stop();
        try {
            if (freed.await(time.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        LOG.warn("version {} of model {} still runs a request {} ms after it was unloaded; its memory is "
                + "freed when the request ends", version(), served().model(), time.toMillis());
        return false;
    }
}
