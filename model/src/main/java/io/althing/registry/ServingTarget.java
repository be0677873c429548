package io.althing.registry;

import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a region is meant to serve for a model, and what it last said it does serve.
 *
 * @param index log index of the command that set the target; a gateway takes no forward target below the highest it saw
 * @param actual the region's last word on what is served there
 * @param fault what the region cannot serve; kept until it serves something again
 * @param additions the optional inputs and the outputs that versions have added here since the model was last stopped. Callers may name them
 *        whichever version answers
 * @param probation of the last version that a rollout gave all users; kept after its end, while the target names that version
 */
public record ServingTarget(ModelName model, Region region, Optional<VersionId> stable, Optional<CanaryShare> canary,
        long index, Optional<Actual> actual, Optional<Fault> fault, Optional<IoSchema> additions,
        Optional<Probation> probation) {
    /** Of a model whose interface has not changed. */
    public ServingTarget(ModelName model, Region region, Optional<VersionId> stable, Optional<CanaryShare> canary,
            long index, Optional<Actual> actual, Optional<Fault> fault) {
        this(model, region, stable, canary, index, actual, fault, Optional.empty(), Optional.empty());
    }

    /** Why a version cannot be served, for people. */
    public record Fault(VersionId version, String why) {}

    /**
     * What a region's gateways report.
     *
     * @param index the target's index that is active
     * @param weightBasisPoints the share of users who get the canary's answers; 0 while it only gets copies of requests
     * @param at when it took effect there, by the region's clock
     */
    public record Actual(long index, Optional<VersionId> stable, Optional<VersionId> canary, int weightBasisPoints,
            Instant at) {
        /** Times are kept to the millisecond. */
        public Actual {
            at = at.truncatedTo(ChronoUnit.MILLIS);
        }

        /** Whether users get answers of the version. */
        public boolean answersWith(VersionId version) {
            return stable.equals(Optional.of(version))
                    || (weightBasisPoints > 0 && canary.equals(Optional.of(version)));
        }

        /** Whether this is what is left after the region rolled its canary back by itself. */
        public boolean lessThan(Actual before) {
            return canary.isEmpty() && before.canary.isPresent();
        }
    }

    /** Whether the region has confirmed the present target, or that it serves less of the canary than that. */
    public boolean confirmed() {
        return actual.filter(e -> e.index() >= index).isPresent();
    }

    /** This target without its canary. */
    public ServingTarget alone() {
        return new ServingTarget(model, region, stable, Optional.empty(), index, actual, fault, additions, probation);
    }

    /** Whether the target has the region serve the version to anybody. */
    public boolean names(VersionId version) {
        return stable.equals(Optional.of(version)) || canary.filter(c -> c.version().equals(version)).isPresent();
    }

    /** What the region last said it serves to anybody and is not to serve any more; empty once it has confirmed that. */
    public List<VersionId> lingering() {
        return actual.filter(e -> !confirmed()).stream()
                .flatMap(e -> Stream.concat(e.stable().stream(), e.canary().stream())).filter(v -> !names(v)).toList();
    }

    /** Whether the region has confirmed that it serves the version, as its target wants. */
    public boolean serving(VersionId version) {
        return confirmed() && names(version) && actual.filter(e -> e.stable().equals(Optional.of(version))
                || e.canary().equals(Optional.of(version))).isPresent();
    }

    /** The first field of a report on this target that says anything else than it or less of its canary; empty if it may be true. */
    public Optional<String> contradictedField(Actual report) {
        if (!report.stable().equals(stable)) {
            return Optional.of("stable");
        }
        if (report.canary().isPresent() && !report.canary().equals(canary.map(CanaryShare::version))) {
            return Optional.of("canary");
        }
        int most = report.canary().isEmpty() ? 0 : canary.map(CanaryShare::weightBasisPoints).orElse(0);
        return report.weightBasisPoints() < 0 || report.weightBasisPoints() > most
                ? Optional.of("weightBasisPoints")
                : Optional.empty();
    }

    /** The target as people write it. */
    public String words() {
        return stable.map(VersionId::value).orElse("nothing")
                + canary.map(c -> " and " + c.version() + " at " + BasisPoints.percent(c.weightBasisPoints()))
                        .orElse("");
    }

    public ServingTarget aimed(Optional<VersionId> newStable, Optional<CanaryShare> newCanary, long atIndex) {
        return new ServingTarget(model, region, newStable, newCanary, atIndex, actual,
                fault.filter(f -> newStable.isEmpty()), additions,
                probation.filter(own -> newStable.equals(Optional.of(own.version()))
                        || newCanary.filter(share -> share.rollout().equals(own.rollout())).isPresent()));
    }

    public ServingTarget reported(Actual report) {
        return new ServingTarget(model, region, stable, canary, index, Optional.of(report),
                fault.filter(f -> report.stable().isEmpty()), additions, probation);
    }

    public ServingTarget failing(Fault why) {
        return new ServingTarget(model, region, stable, canary, index, actual, Optional.of(why), additions, probation);
    }

    public ServingTarget with(Optional<IoSchema> newAdditions) {
        return new ServingTarget(model, region, stable, canary, index, actual, fault, newAdditions, probation);
    }

    public ServingTarget on(Probation own) {
        return new ServingTarget(model, region, stable, canary, index, actual, fault, additions, Optional.of(own));
    }
}
