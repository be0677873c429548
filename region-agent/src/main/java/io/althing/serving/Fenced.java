package io.althing.serving;

import io.althing.registry.ModelName;
import io.althing.registry.VersionId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fence every router stands behind: rules on a target, remembers its index durably before a forward move, and then lets the
 * adapter act. A disk that cannot be written only keeps a canary from growing, since a rollback changes the stable version, too. Calls for
 * all models are taken one at a time.
 */
public final class Fenced {
    private static final Logger LOG = LoggerFactory.getLogger(Fenced.class);

    private final FenceStore store;
    private final UnaryOperator<ActualWeights> act;
    private final Map<ModelName, ActualWeights> routes = new HashMap<>();
    /** A refused target is sent again at each pass, and logged once. */
    private final Map<ModelName, Optional<String>> refusals = new HashMap<>();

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

    /** Replaces what is believed to be active by what the adapter finds; the highest index stays. */
    synchronized void learn(ModelName model, UnaryOperator<ActualWeights> find) {
        ActualWeights believed = actual(model);
        ActualWeights found = find.apply(believed);
        routes.put(model, new ActualWeights(model, believed.index(), found.stable(), found.canary(), Optional.empty()));
    }

    /** Takes the target, or as much of it as the fence lets through, and says what is served now. */
    public synchronized ActualWeights apply(RouteTarget target) {
        ActualWeights current = actual(target.model());
        RouteRules.Ruling ruling = RouteRules.rule(current,
                store.find(target.model()).flatMap(FenceStore.Fence::stable), target);
        long highest = Math.max(current.index(), target.index());
        ActualWeights result;
        if (ruling.effective().isEmpty()) {
            result = current.kept(highest, ruling.refusal().orElseThrow());
        } else if (target.index() < current.index() || RouteRules.safer(current, target)) {
            result = act.apply(current.with(ruling.effective().get(), highest, ruling.refusal()));
            rememberAfter(result);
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
        try {
            remember(current.model(), highest, store.find(current.model()).flatMap(FenceStore.Fence::stable));
        } catch (IOException e) {
            if (widens(current, target)) {
                LOG.error("index {} of model {} could not be written to disk, so its canary gets no more traffic; "
                        + "check the disk",
                        highest, target.model(), e);
                return current.kept(current.index(), "the index could not be made durable (" + e.getMessage()
                        + "); check the disk of this agent");
            }
        }
        ActualWeights result = act.apply(current.with(target, highest, Optional.empty()));
        rememberAfter(result);
        return result;
    }

    /** A stable version that leaves in steps becomes the canary, and loses users by that. */
    private static boolean widens(ActualWeights current, RouteTarget target) {
        return target.canary().filter(share -> !current.stable().equals(Optional.of(share.version())))
                .filter(share -> share.weightBasisPoints() > current.canary().filter(share::sameCandidateAs)
                        .map(CanaryShare::weightBasisPoints).orElse(0))
                .isPresent();
    }

    private void rememberAfter(ActualWeights result) {
        try {
            remember(result.model(), result.index(), result.stable());
        } catch (IOException e) {
            LOG.error("the traffic of model {} was changed, but index {} could not be written to disk; check "
                    + "the disk",
                    result.model(), result.index(), e);
        }
    }

    private void remember(ModelName model, long highest, Optional<VersionId> stable) throws IOException {
        FenceStore.Fence fence = new FenceStore.Fence(model, highest, stable);
        if (!store.find(model).equals(Optional.of(fence))) {
            store.remember(fence);
        }
    }
}
