package io.althing.registry.rules;

import io.althing.registry.Alarm;
import io.althing.registry.CanaryShare;
import io.althing.registry.Clock;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.policy.Finding;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.rollback.Withdrawals;
import io.althing.registry.rules.rollout.Findings;
import io.althing.registry.rules.standing.Copies;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a {@link RegionView} has of one model. */
public record ModelView(Optional<ServingTarget> target, Optional<RegionView.Part> part, Optional<VersionId> back,
        Optional<RegionView.SegmentView> segment, List<RegisteredFiles> files, List<Alarm> alarms,
        Optional<WatchView.Terms> terms) {
    /** Of a model that the region has nothing to do with. */
    public static final ModelView NONE = new ModelView(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty(), List.of(), List.of(), Optional.empty());

    public ModelView {
        files = List.copyOf(files);
        alarms = List.copyOf(alarms);
    }

    static ModelView of(RegistryState state, Region region, ModelName model) {
        String key = Table.key(model, region);
        Optional<ServingTarget> target = state.get(Table.TARGETS, key);
        Optional<VersionId> back = target.flatMap(own -> back(state, own));
        return new ModelView(target,
                state.get(Table.LATEST_ROLLOUTS, model.value())
                        .flatMap(latest -> Place.of(state, latest.rollout(), region)).map(place -> part(state, place)),
                back,
                target.flatMap(_ -> Segment.heldBy(state, model)).map(
                        segment -> new RegionView.SegmentView(segment, Copies.sharedCanary(state, segment, region))),
                target.map(own -> files(state, own, back)).orElse(List.of()), state.all(Table.ALARMS, key + "/"),
                target.map(
                        _ -> WatchView.Terms.of(model, ModelPolicies.of(state, Policies.active(state), region, model)))
                        .filter(terms -> !terms.equals(WatchView.Terms.usual(model))));
    }

    private static Optional<VersionId> back(RegistryState state, ServingTarget target) {
        return target.stable()
                .flatMap(stable -> Withdrawals.onward(state, target).filter(_ -> Withdrawals.stranded(state, target))
                        .map(place -> place.rollout().version()).or(() -> RollbackTarget.besideCanary(state, target))
                        .or(() -> RollbackTarget.of(state, target, stable)));
    }

    private static RegionView.Part part(RegistryState state, Place place) {
        // nothing holds up a part that is over, and the clock's row changes with every log entry
        Instant now = place.part().open() || place.part().compares() ? Clock.of(state).time() : Instant.EPOCH;
        return new RegionView.Part(place.rollout(), place.part(), place.policy(),
                Optional.of(Finding.INCONCLUSIVE).filter(_ -> Findings.asksAgain(place)),
                InconclusiveDecisions.extendedUntil(state, place, now),
                Freezes.holding(state, place.rollout(), place.part(), now).map(Freeze::id),
                Optional.of(place).filter(own -> own.part().phase() == RegionRollout.Phase.CANARY)
                        .flatMap(own -> Dependencies.lacking(state, own)
                                .map(what -> new Wait.Lacking(own.at(), what).detail())),
                InconclusiveDecisions.current(state, place, now));
    }

    /** Of the versions that the region serves, is to serve, or would return to. */
    private static List<RegisteredFiles> files(RegistryState state, ServingTarget target, Optional<VersionId> back) {
        return Stream
                .of(target.stable(), target.canary().map(CanaryShare::version),
                        target.actual().flatMap(ServingTarget.Actual::stable), back)
                .flatMap(Optional::stream).distinct()
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(target.model(), version)).stream())
                .map(RegisteredFiles::of).toList();
    }
}
