package io.althing.serving.gateway;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.TrafficSplit;
import java.util.List;
import java.util.Optional;

/** Turns what should be active into a route over loaded versions. */
final class RouteBuilder {
    private RouteBuilder() {}

    /** Why a state cannot be served: a version is not loaded, or the canary does not fit stable. */
    static Optional<String> fault(ActualWeights wanted, Hosting hosting) {
        if (wanted.stable().isEmpty()) {
            return Optional.empty();
        }
        ModelName model = wanted.model();
        Optional<HostedVersion> stable = hosting.find(model.value(), wanted.stable().get().value());
        if (stable.isEmpty()) {
            return Optional.of(notLoaded(wanted.stable().get(), model));
        }
        return wanted.canary().filter(share -> share.weightBasisPoints() > 0).flatMap(share -> {
            Optional<HostedVersion> canary = hosting.find(model.value(), share.version().value());
            if (canary.isEmpty()) {
                return Optional.of(notLoaded(share.version(), model));
            }
            Optional<String> unmixable = stable.get().unmixable(canary.get())
                    .filter(_ -> !share.mirrored() && share.weightBasisPoints() < Bucketing.BUCKETS);
            if (unmixable.isPresent()) {
                return unmixable;
            }
            List<String> faults = stable.get().schema().faultsOf(canary.get().schema());
            return faults.isEmpty()
                    ? Optional.empty()
                    : Optional.of("version '" + share.version() + "' of model '" + model + "' cannot stand in for '"
                            + wanted.stable().get() + "': " + String.join("; ", faults)
                            + ". To serve both: althing model fork " + model + " " + share.version() + " NEW_NAME");
        });
    }

    private static String notLoaded(VersionId version, ModelName model) {
        return "version '" + version + "' of model '" + model + "' is not loaded and warm here; install it first";
    }

    static ModelRoute build(ActualWeights state, Optional<ModelRoute> previous, Hosting hosting,
            GatewaySettings settings, GatewayParts parts) {
        VersionId stable = state.stable().orElseThrow();
        ModelRoute.Side stableSide = side(state, stable, Arm.STABLE, hosting, parts).orElseThrow();
        Breaker breaker = previous.filter(route -> sameComparison(route.actual(), state)).flatMap(ModelRoute::canary)
                .flatMap(ModelRoute.Side::breaker)
                .orElseGet(() -> new Breaker(settings.breaker(), parts.chance().nanoClock()));
        Optional<ModelRoute.Side> canarySide = state.canary()
                .flatMap(share -> side(state, share.version(), Arm.CANARY, hosting, parts))
                .map(side -> new ModelRoute.Side(side.hosted(), side.observer(), Optional.of(breaker)));
        Optional<CanaryShare> share = canarySide.isPresent() ? state.canary() : Optional.empty();
        return new ModelRoute(state, new TrafficSplit(stable, share), stableSide, canarySide);
    }

    /** What the breaker has seen of two versions holds at any weight. */
    private static boolean sameComparison(ActualWeights one, ActualWeights other) {
        return one.stable().equals(other.stable())
                && one.canary().map(CanaryShare::rollout).equals(other.canary().map(CanaryShare::rollout));
    }

    private static Optional<ModelRoute.Side> side(ActualWeights state, VersionId version, Arm arm, Hosting hosting,
            GatewayParts parts) {
        ArmKey key = new ArmKey(state.model(), version, state.canary().map(CanaryShare::rollout), Optional.of(arm));
        return hosting.find(state.model().value(), version.value())
                .map(hosted -> new ModelRoute.Side(hosted, parts.observer().arm(key), Optional.empty()));
    }
}
