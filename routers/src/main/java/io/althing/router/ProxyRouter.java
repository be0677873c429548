package io.althing.router;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.AsyncFenceStore;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.Fenced;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.SplitState;
import io.althing.serving.route.TrafficRouter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contract of {@link TrafficRouter} for a split that lives in somebody else's program: the fence, the split that is meant, and its repair. An adapter
 * writes, reads and watches. Any thread.
 */
public abstract class ProxyRouter implements TrafficRouter {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyRouter.class);

    private final AsyncFenceStore fences;
    /** Its lock orders all writes. */
    private final Fenced fenced;
    private final Map<ModelName, ActualWeights> meant = new ConcurrentHashMap<>();
    private final Map<ModelName, List<SplitState.Repair>> repairs = new ConcurrentHashMap<>();

    @SuppressWarnings("this-escape")
    protected ProxyRouter(FenceStore fences) {
        this.fences = new AsyncFenceStore(fences);
        this.fenced = new Fenced(this.fences, this::put);
    }

    /**
     * Gives the proxy the split, and does not wait until it is accepted. One call at a time.
     *
     * @throws RouterUnavailableException if it could not be written; the agent tries again
     */
    protected abstract void write(ActualWeights split);

    /**
     * The split that the proxy has of a model that this process has not written yet. Its index does not count.
     *
     * @return empty if it has none, or none that an agent wrote
     * @throws RouterUnavailableException if it cannot be read
     */
    protected abstract Optional<ActualWeights> read(ModelName model);

    /** How far the split has come, without repairs; at once. An adapter that reads no log goes no further than accepted. */
    protected abstract SplitState progress(ActualWeights split);

    /** This split is meant from now on, whoever wrote it. */
    protected void follows(ActualWeights split) {}

    private ActualWeights put(ActualWeights split) {
        write(split);
        mean(split);
        return split;
    }

    private void mean(ActualWeights split) {
        meant.put(split.model(), split);
        follows(split);
    }

    /** The splits that the proxy should have. Take one before the proxy is read, and pass it to {@link #adopt} or {@link #repair}. */
    protected final Map<ModelName, ActualWeights> meant() {
        return Map.copyOf(meant);
    }

    /** Whether what an agent wrote is newer than what is meant: of a later index, or of the same with less of the canary, as after its own rollback. */
    protected static boolean supersedes(ActualWeights found, ActualWeights expected) {
        return found.index() > expected.index() || (found.index() == expected.index()
                && found.stable().equals(expected.stable()) && found.canaryWeight() < expected.canaryWeight());
    }

    /** Another agent of the region has written a split that {@link #supersedes} the expected one. */
    protected final void adopt(ActualWeights expected, ActualWeights found) {
        synchronized (fenced) {
            if (expected.equals(meant.get(expected.model()))) {
                fenced.learn(found.model(), _ -> found);
                mean(found);
            }
        }
    }

    /**
     * Somebody else has changed the split: writes it again, unless another is meant by now.
     *
     * @param found what the proxy had, and from whom if that is known; enters the audit log
     * @throws RouterUnavailableException if it could not be written
     */
    protected final void repair(ActualWeights expected, String found) {
        ModelName model = expected.model();
        synchronized (fenced) {
            if (!expected.equals(meant.get(model))) {
                return;
            }
            write(expected);
            List<SplitState.Repair> all = new ArrayList<>(repairs.getOrDefault(model, List.of()));
            all.add(new SplitState.Repair(Instant.now().truncatedTo(ChronoUnit.MILLIS), found));
            repairs.put(model, SplitState.SEEN.with(all).repairs());
        }
        LOG.warn("the split of model {} was changed by somebody else, and is repaired: {}", model, found);
    }

    /** Runs it while nothing is written, and what is meant stays. */
    protected final void exclusively(Runnable task) {
        synchronized (fenced) {
            task.run();
        }
    }

    /** Whether both give every user the same version. */
    protected static boolean sameTraffic(ActualWeights one, ActualWeights other) {
        return one.stable().equals(other.stable()) && live(one).equals(live(other));
    }

    private static Optional<CanaryShare> live(ActualWeights split) {
        return split.canary().filter(share -> share.live() > 0);
    }

    @Override
    public final ActualWeights apply(RouteTarget target) {
        try {
            var _ = actual(target.model());
        } catch (RouterUnavailableException e) {
            LOG.debug("the split of model {} cannot be read; the target is written all the same", target.model(), e);
        }
        return fenced.apply(target);
    }

    @Override
    public final ActualWeights actual(ModelName model) {
        synchronized (fenced) {
            if (!meant.containsKey(model)) {
                read(model).ifPresent(found -> {
                    // its index may be of another cluster
                    fenced.learn(model, believed -> new ActualWeights(model, believed.index(), found.stable(),
                            found.canary(), Optional.empty()));
                    mean(found);
                });
            }
            return fenced.actual(model);
        }
    }

    @Override
    public final Optional<FenceStore.Fence> fence(ModelName model) {
        return fenced.fence(model);
    }

    @Override
    public final SplitState split(ModelName model) {
        return Optional.ofNullable(meant.get(model)).map(this::progress)
                .orElseGet(
                        () -> new SplitState(SplitState.Stage.WRITTEN, "the agent has no split for it yet", List.of()))
                .with(repairs.getOrDefault(model, List.of()));
    }

    @Override
    public boolean leavesProbationToWatch() {
        return true;
    }

    @Override
    public void close() {
        fences.close();
    }
}
