package io.althing.registry.rules;

import io.althing.registry.FeatureLevel;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.catalog.Model;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.catalog.CatalogEvolution;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.region.RegionEvolution;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Converts the state of an earlier release to what this build's rules expect. The voters run it once, when they hand their state over to a new
 * release. Pure and deterministic; its memory grows with the versions of one model.
 */
public final class Conversion {
    /** The first {@link FeatureLevel} with heartbeats and with reports of local rollbacks. */
    private static final int HEARTBEATS = 3;
    /** The first level at which models and versions had details. */
    private static final int CATALOG = 22;
    private static final int ROLLOUTS_AT_ONCE = 32;

    private final RegistryState state;
    private final Applied at;
    private final Consumer<StateDelta> write;

    private Conversion(RegistryState state, Applied at, Consumer<StateDelta> write) {
        this.state = state;
        this.at = at;
        this.write = write;
    }

    /**
     * Converts a state of any earlier level. It is not atomic, so it belongs on a copy. {@link Event.FeatureLevelRaised} records it.
     *
     * @param at the last applied index, and the state's time
     * @param write stores a few rows, which the state shows from then on
     */
    public static void run(RegistryState state, Applied at, Consumer<StateDelta> write) {
        new Conversion(state, at, write).run();
    }

    private void run() {
        int level = FeatureLevel.agreed(state);
        long reportsSince = state.get(Table.FEATURE_LEVEL, Table.ONLY).filter(_ -> level >= HEARTBEATS)
                .map(FeatureLevel.Agreed::index).orElse(at.index());
        change(draft -> draft.put(Table.FEATURE_LEVEL, Table.ONLY,
                new FeatureLevel.Agreed(FeatureLevel.ofBuild(), reportsSince)));
        if (level < CATALOG) {
            TableScan.of(state, Table.MODELS, "").forEach(this::addDetails);
        }
        TableScan.of(state, Table.ROLLOUTS, "").gather(Gatherers.windowFixed(ROLLOUTS_AT_ONCE))
                .forEach(page -> change(draft -> page.forEach(rollout -> addCauses(draft, rollout))));
        if (level < HEARTBEATS) {
            change(draft -> Presence.all(draft).forEach(region -> RegionEvolution.heard(draft, region, at)));
        }
    }

    /** Versions whose names are numbers keep those; the others follow in the order of their creation. */
    private void addDetails(Model model) {
        record Place(long number, Instant createdAt, String key) {}
        change(draft -> CatalogEvolution.created(draft, model.name(), model.createdAt()));
        TableScan.rows(state, Table.VERSIONS, model.name() + "/", Optional.empty())
                .map(row -> new Place(row.value().version().number().orElse(Long.MAX_VALUE), row.value().createdAt(),
                        row.key()))
                .sorted(Comparator.comparingLong(Place::number).thenComparing(Place::createdAt))
                .gather(Gatherers.windowFixed(Table.VERSIONS.atOnce()))
                .forEach(page -> change(draft -> page.forEach(place -> CatalogEvolution.registered(draft,
                        state.get(Table.VERSIONS, place.key()).orElseThrow(), Optional.empty()))));
    }

    /** No revision changes, since nothing does that people see. */
    private void addCauses(Draft draft, Rollout rollout) {
        StoredSentences.of(rollout).ifPresent(cause -> draft.put(Table.ROLLOUTS, rollout.id().value(),
                rollout.in(rollout.state(), cause, rollout.revision())));
        for (RegionRollout part : Rollouts.parts(state, rollout)) {
            StoredSentences.of(rollout, part).ifPresent(
                    cause -> draft.put(Table.REGION_ROLLOUTS, Table.key(rollout.id(), part.region()),
                            part.because(cause)));
        }
    }

    private void change(Consumer<Draft> change) {
        var draft = new Draft(state);
        change.accept(draft);
        write.accept(draft.delta());
    }
}
