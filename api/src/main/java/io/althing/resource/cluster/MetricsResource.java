package io.althing.resource.cluster;

import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.values.VersionId;
import io.althing.store.Consistency;
import io.althing.store.Levels;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** {@code /metrics} for Prometheus. What stands in the registry is read afresh at each scrape, from this replica. */
public final class MetricsResource implements Resource {
    private static final double FULL = 10_000;
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final ApiContext api;
    private final AtomicInteger openRollbackVotes = new AtomicInteger();
    private final MultiGauge weights;
    private final MultiGauge held;
    private final RolloutMeters rollouts;
    private List<Weight> registered = List.of();

    public MetricsResource(ApiContext api) {
        this.api = api;
        this.rollouts = new RolloutMeters(api.store(), api.meters(), api.clock().instant());
        this.weights = MultiGauge.builder("althing.target.weight")
                .description("A version's target weight, 0 to 1. Labels: model, region, version.")
                .register(api.meters());
        this.held = MultiGauge.builder("althing.region.on.hold")
                .description("1 while a region is absent or on hold. Labels: name.")
                .register(api.meters());
        Gauge.builder("althing.open.rollback.votes", openRollbackVotes, AtomicInteger::get)
                .description("Open rollback votes.")
                .register(api.meters());
        gauge("althing.feature.level", "The cluster's feature level, as this node applied it.", Levels::agreed);
        gauge("althing.build.level", "The feature level of this node's build.", Levels::ofBuild);
    }

    /** A gauge of one of this replica's feature levels. */
    private void gauge(String name, String description, ToIntFunction<Levels> which) {
        Gauge.builder(name, api.store(), store -> which.applyAsInt(store.status().levels())).description(description)
                .register(api.meters());
    }

    private record Weight(ServingTarget target, VersionId version, double share) {
        MultiGauge.Row<?> row() {
            return MultiGauge.Row.of(Tags.of("model", target.model().value(), "region", target.region().value(),
                    "version", version.value()), share);
        }
    }

    private record Figures(int openRollbackVotes, Optional<List<Weight>> weights, List<RegionRecord> regions) {}

    @Override
    public void bind(Routes routes) {
        routes.plain(HttpMethod.GET, "/metrics", this::scrape);
    }

    private Future<Answer> scrape(Call call) {
        Set<String> names = call.query("names", text -> Set.copyOf(List.of(text.split(",", -1)))).orElse(Set.of());
        return call.aside(() -> text(names)).map(text -> Answer.bytes(TEXT, text.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Synchronized, because a row is missing while it is replaced.
     *
     * @param names of the metrics that are wanted; none for all
     */
    private synchronized String text(Set<String> names) {
        boolean weighed = names.isEmpty() || names.contains("althing_target_weight");
        Figures figures = api.store().read(new Consistency.Local(), state -> figures(state, weighed)).join().value();
        openRollbackVotes.set(figures.openRollbackVotes());
        figures.weights().filter(now -> !now.equals(registered)).ifPresent(now -> {
            weights.register(now.stream().<MultiGauge.Row<?>>map(Weight::row).toList(), true);
            registered = now;
        });
        held.register(figures.regions()
                .stream().<MultiGauge.Row<?>>map(
                        r -> MultiGauge.Row.of(Tags.of("name", r.region().value()), r.paused() ? 1 : 0))
                .toList(), true);
        rollouts.count();
        return api.meters().scrape(TEXT, names.isEmpty() ? null : names);
    }

    private static Figures figures(RegistryState state, boolean weighed) {
        Optional<List<Weight>> weights = weighed
                ? Optional.of(TableScan.of(state, Table.TARGETS, "").flatMap(MetricsResource::weights).toList())
                : Optional.empty();
        return new Figures(state.all(Table.OPEN_ROLLBACK_VOTES, "").size(), weights, state.all(Table.REGIONS, ""));
    }

    private static Stream<Weight> weights(ServingTarget target) {
        double canary = target.canary().map(c -> c.live() / FULL).orElse(0.0);
        return Stream.concat(target.canary().map(c -> new Weight(target, c.version(), canary)).stream(),
                target.stable().map(stable -> new Weight(target, stable, 1 - canary)).stream());
    }
}
