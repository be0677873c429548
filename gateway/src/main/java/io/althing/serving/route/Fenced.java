package io.althing.serving.route;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fence every router stands behind: rules on a target, remembers its index durably before a forward move, and then lets the
 * adapter act. A disk that cannot be written or hangs only keeps a canary from growing, since a rollback changes the stable version, too. Targets for
 * all models are taken one at a time.
 */
public final class Fenced {
    private static final Logger LOG = LoggerFactory.getLogger(Fenced.class);
    /** How long a move waits for the disk, if it happens either way. */
    private static final Duration PATIENCE = Duration.ofMillis(500);
    /** How long a canary that grows waits for it; rollbacks wait behind that. */
    private static final Duration PATIENCE_TO_WIDEN = Duration.ofSeconds(2);

    private final LogThrottle warnings = new LogThrottle(System::nanoTime);
    private final FenceStore store;
    private final UnaryOperator<ActualWeights> act;
    private final Map<ModelName, ActualWeights> routes = new HashMap<>();
    /** A refused target is sent again at each pass, and logged once. */
    private final Map<ModelName, Optional<String>> refusals = new HashMap<>();
    /** The latest change that the adapter did not answer: it may have been made. */
    private final Map<ModelName, ActualWeights> unanswered = new HashMap<>();

    /**
     * @param act makes what it is given the traffic and answers with what became active of it; must take a safer state always
     */
    public Fenced(FenceStore store, UnaryOperator<ActualWeights> act) {
        this.store = store;
        this.act = act;
    }

    /** What is served for a model. */
    public synchronized ActualWeights actual(ModelName model) {
        return routes.computeIfAbsent(model, name -> ActualWeights.nothing(name,
                store.find(name).map(FenceStore.Fence::highestIndex).orElse(-1L)));
    }

    /** What is remembered of a model across a restart. */
    public Optional<FenceStore.Fence> fence(ModelName model) {
        return store.find(model);
    }

    /**
     * Replaces what is believed to be active by what the adapter finds; the highest index stays, unless it finds a later one or a change that got no answer. No
     * move waits for the adapter, and a belief that changed meanwhile is kept.
     */
    public void learn(ModelName model, UnaryOperator<ActualWeights> find) {
        ActualWeights believed = actual(model);
        ActualWeights found = find.apply(believed);
        synchronized (this) {
            Optional<ActualWeights> made = Optional.ofNullable(unanswered.get(model))
                    .filter(sent -> sameTraffic(sent, found));
            ActualWeights served = made.orElse(found);
            long highest = Math.max(believed.index(), served.index());
            if (routes.replace(model, believed,
                    new ActualWeights(model, highest, served.stable(), served.canary(), Optional.empty()))) {
                made.ifPresent(sent -> moved(sent, sent));
            }
        }
    }

    /** A router need not name the salt. */
    private static boolean sameTraffic(ActualWeights one, ActualWeights other) {
        UnaryOperator<CanaryShare> unsalted = share -> new CanaryShare(share.rollout(), share.version(),
                share.weightBasisPoints(), "", share.mirrored());
        return one.stable().equals(other.stable()) && one.canary().map(unsalted).equals(other.canary().map(unsalted));
    }

    /**
     * Takes the target, or as much of it as the fence lets through, and says what is served now.
     *
     * @throws RouterUnavailableException if nothing changes because the disk has yet to take the index; that is no refusal, and may be tried again
     */
    public synchronized ActualWeights apply(RouteTarget target) {
        ActualWeights current = actual(target.model());
        RouteRules.Ruling ruling = RouteRules.rule(current,
                store.find(target.model()).flatMap(FenceStore.Fence::stable), target);
        long highest = Math.max(current.index(), target.index());
        ActualWeights result;
        if (ruling.effective().isEmpty()) {
            result = current.kept(highest, ruling.refusal().orElseThrow());
        } else if (target.index() < current.index() || RouteRules.safer(current, target)) {
            result = move(current.with(ruling.effective().get(), highest, ruling.refusal()));
        } else {
            result = forward(current, ruling.effective().get(), highest);
        }
        routes.put(target.model(), new ActualWeights(result.model(), result.index(), result.stable(), result.canary(),
                Optional.empty()));
        Optional<String> before = refusals.put(target.model(), result.refusal());
        result.refusal().filter(why -> !result.refusal().equals(before)).ifPresent(
                why -> LOG.warn("the traffic target of model {} is applied in part only: {}", target.model(), why));
        return result;
    }

    private ActualWeights forward(ActualWeights current, RouteTarget target, long highest) {
        boolean widens = widens(current, target);
        var fence = fence(current.model(), highest,
                store.find(current.model()).flatMap(FenceStore.Fence::stable));
        try {
            if (!store.remember(fence, widens ? PATIENCE_TO_WIDEN : PATIENCE) && widens) {
                return stableAlone(current, target, highest, Optional.empty())
                        .orElseThrow(() -> new RouterUnavailableException("the disk has yet to take index " + highest
                                + ", and the canary gets no more traffic until then; if this lasts, the disk or the machine is too slow"));
            }
        } catch (IOException e) {
            if (widens) {
                LOG.error("index {} of model {} could not be written to disk, so its canary gets no more traffic; "
                        + "check the disk",
                        highest, target.model(), e);
                String why = "the index could not be made durable (" + e.getMessage()
                        + "); check the disk of this agent";
                return stableAlone(current, target, highest, Optional.of(why))
                        .orElseGet(() -> current.kept(current.index(), why));
            }
        }
        return move(current.with(target, highest, Optional.empty()));
    }

    /** Changes the stable version, if the target does, beside a canary that must not grow. */
    private Optional<ActualWeights> stableAlone(ActualWeights current, RouteTarget target, long highest,
            Optional<String> refusal) {
        Optional<CanaryShare> running = target.canary()
                .flatMap(share -> current.canary().filter(share::sameCanaryAs));
        return target.stable().equals(current.stable())
                ? Optional.empty()
                : Optional.of(move(new ActualWeights(current.model(), highest, target.stable(), running, refusal)));
    }

    /** A stable version that leaves in steps becomes the canary, and loses users by that. */
    private static boolean widens(ActualWeights current, RouteTarget target) {
        return target.canary().filter(share -> !current.stable().equals(Optional.of(share.version())))
                .filter(share -> share.weightBasisPoints() > current.canary().filter(share::sameCanaryAs)
                        .map(CanaryShare::weightBasisPoints).orElse(0))
                .isPresent();
    }

    private ActualWeights move(ActualWeights wanted) {
        if (!sameTraffic(wanted, actual(wanted.model()))) {
            unanswered.put(wanted.model(), wanted);
        }
        ActualWeights result = act.apply(wanted);
        moved(wanted, result);
        return result;
    }

    /** The disk may have the higher index of a target that got no answer. */
    private FenceStore.Fence fence(ModelName model, long index, Optional<VersionId> stable) {
        return new FenceStore.Fence(model,
                Math.max(index, store.find(model).map(FenceStore.Fence::highestIndex).orElse(index)), stable);
    }

    /** What an adapter serves in place of the wanted version is not remembered: a restore would take it for a rollback or a stop. */
    private void moved(ActualWeights wanted, ActualWeights result) {
        unanswered.remove(wanted.model());
        Optional<VersionId> stable = result.stable().equals(wanted.stable())
                ? result.stable()
                : store.find(result.model()).flatMap(FenceStore.Fence::stable).or(result::stable);
        try {
            if (!store.remember(fence(result.model(), result.index(), stable), PATIENCE) && warnings.says("slow")) {
                LOG.warn("the traffic of model {} was changed, but the disk has yet to take index {}; check the disk",
                        result.model(), result.index());
            }
        } catch (IOException e) {
            LOG.error("the traffic of model {} was changed, but index {} could not be written to disk; check "
                    + "the disk",
                    result.model(), result.index(), e);
        }
    }
}
