package io.althing.console;

import io.althing.answer.Need;
import io.althing.console.Overview.Serving;
import io.althing.console.rollout.CanaryWords;
import io.althing.console.rollout.PastRollouts;
import io.althing.console.rollout.RolloutList;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.HowTo;
import io.althing.registry.Leftover;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.rules.core.Leftovers;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the overview says of one model in one region. */
record TargetSummary(RegistryState state, ServingTarget target, PastRollouts past) {

    /** A region whose users get what they should not, or nothing, and that no rollout looks after. */
    Optional<Need> need() {
        Optional<Rollout> latest = latest();
        List<VersionId> stopped = takenBack(latest);
        boolean coming = latest
                .filter(r -> !r.ended(state) && r.state() != Rollout.State.AWAITING_APPROVAL
                        && target.stable().equals(Optional.of(r.version())))
                .flatMap(r -> state.get(Table.REGION_ROLLOUTS, Table.key(r.id(), target.region())))
                .filter(p -> p.phase() != RegionRollout.Phase.ROLLED_BACK).isPresent();
        Leftover leftover = Leftovers.of(state, target.model(), target.region());
        boolean kept = leftover.kept().isPresent();
        Optional<ServingTarget.Fault> skipped = leftover.skipped().filter(f -> !failed(f.version()));
        String words = "";
        if (fault().isPresent()) {
            words = " cannot serve " + target.model() + " " + target.fault().get().version() + ": "
                    + target.fault().get().why() + (stopped.isEmpty() ? "" : "; it may still serve " + stopped.get(0));
        } else if (!stopped.isEmpty()) {
            String what = target.model() + " " + stopped.get(0);
            words = " has not confirmed yet that it "
                    + (target.stable().isPresent() ? "rolled " + what + " back" : "stopped serving " + what);
        } else if (Regions.leftWithNothing(state, target)) {
            words = " serves nothing of " + target.model()
                    + ": its version was rolled back, and it has served no other that never failed. Roll one out there";
        } else if (!coming && target.stable().filter(v -> failed(v)).isPresent()) {
            words = " serves " + target.model() + " " + target.stable().get()
                    + ", which is quarantined: roll out another version, stop serving there, or lift the quarantine"
                    + state.get(Table.VERSIONS, Table.key(target.model(), target.stable().get()))
                            .filter(own -> own.quarantine().isEmpty())
                            .map(copy -> " of its files in " + Segment.mainModel(state, copy.model())).orElse("");
        } else if (kept || (!coming && target.stable().filter(v -> kept(v, latest)).isPresent())) {
            words = " serves " + target.model() + " " + target.stable().get()
                    + ", which was rolled back or aborted there: roll out another version, or stop serving there";
        } else if (skipped.isPresent()) {
            VersionId meant = skipped.get().version();
            words = " went back to " + target.model() + " " + CanaryWords.target(state, target)
                    + ", because it could not serve " + meant
                    + ": " + skipped.get().why() + ". Once that is mended: "
                    + HowTo.start(target.model(), meant, List.of(target.region()));
        }
        return words.isEmpty()
                ? Optional.empty()
                : Optional.of(new Need(target.region() + words, "/console/models/" + target.model()));
    }

    /** What the region may still serve and was taken back there, not merely replaced by a rollout, unless it leaves in steps. */
    private List<VersionId> takenBack(Optional<Rollout> latest) {
        List<VersionId> lingering = Targets.lingering(state, target);
        if (lingering.isEmpty()) {
            return lingering;
        }
        Optional<RegionRollout> part = latest.flatMap(
                r -> state.get(Table.REGION_ROLLOUTS, Table.key(r.id(), target.region())));
        Optional<VersionId> inSteps = latest.filter(r -> part.filter(p -> inSteps(r, p)).isPresent())
                .map(Rollout::version);
        boolean replaced = target.stable().filter(next -> part.filter(RegionRollout::serves).flatMap(p -> latest)
                .filter(r -> r.version().equals(next)).isPresent()
                || state.get(Table.SERVED, Table.key(target.model(), target.region(), next)).isEmpty()).isPresent();
        return lingering.stream()
                .filter(v -> !inSteps.equals(Optional.of(v)))
                .filter(v -> !replaced || failed(v) || retired(v)
                        || left(v))
                .toList();
    }

    /** Whether the region left the last rollout that brought it the version, and has never confirmed that version for everybody. */
    private boolean left(VersionId version) {
        return state.get(Table.SERVED, Table.key(target.model(), target.region(), version)).isEmpty()
                && lastPart(version)
                        .filter(p -> p.phase() == RegionRollout.Phase.ROLLED_BACK).isPresent();
    }

    /**
     * Whether the version leaves the region in steps, and their time is not over: they begin by the deadline of the vote. After the vote, agreed
     * time may stand still while the rollout is paused.
     */
    private boolean inSteps(Rollout rollout, RegionRollout part) {
        RegionPolicy policy = ModelPolicies.of(state, rollout, part);
        long steps = policy.analysis().intervalMillis() * policy.rollback().minor().size();
        long now = state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).agreedMillis();
        return part.gradual() && !rollout.ended(state) && rollout.rollbackVote()
                .flatMap(id -> state.get(Table.ROLLBACK_VOTES, id.value()))
                .filter(vote -> vote.result() == RollbackVote.Result.OPEN || rollout.state() != Rollout.State.PAUSED)
                .filter(vote -> now < vote.deadline() + steps).isPresent();
    }

    /** Whether the version was taken back in the region, or the rollout that brought it was aborted. */
    private boolean kept(VersionId version,
            Optional<Rollout> latest) {
        return target.confirmed() && (retired(version)
                || latest.filter(r -> r.state() == Rollout.State.ABORTED && r.version().equals(version))
                        .flatMap(r -> state.get(Table.REGION_ROLLOUTS, Table.key(r.id(), target.region())))
                        .filter(p -> p.step() >= 0 && !p.previous().equals(Optional.of(version))).isPresent());
    }

    private boolean retired(VersionId version) {
        return state.get(Table.SERVED, Table.key(target.model(), target.region(), version)).filter(Served::retired)
                .isPresent();
    }

    private boolean failed(VersionId version) {
        return state.get(Table.VERSIONS, Table.key(target.model(), version))
                .flatMap(row -> Segments.quarantine(state, row))
                .isPresent();
    }

    /** Whether the target is what a deleted or renamed model has left under its name. */
    boolean ofFormerModel() {
        return target.stable().isEmpty() && target.confirmed() && latest()
                .flatMap(last -> state.get(Table.MODELS, target.model().value())
                        .filter(model -> !RolloutList.belongs(last, model)))
                .isPresent();
    }

    Serving serving() {
        String stop = target.confirmed() || target.stable().isPresent() ? "" : "not confirmed yet; ";
        String trouble = fault()
                .map(fault -> stop + "cannot serve " + fault.version() + ": " + fault.why())
                .orElse(target.confirmed() ? "" : "not confirmed yet");
        return new Serving(target.model().value(), target.stable().map(VersionId::value).orElse("nothing"),
                target.canary().map(canary -> canary.version() + " · " + CanaryWords.share(state, target)).orElse(""),
                target.canary().map(CanaryShare::live).orElse(0), trouble,
                (target.confirmed() ? List.<VersionId>of() : takenBack(latest())).stream().map(VersionId::value)
                        .collect(Collectors.joining(" or ")),
                fault().isPresent()
                        ? "Mend that, or stop serving there"
                        : "If this lasts, restore the region's link or start its agent; until then, send its users to another region");
    }

    /** A region that is to serve nothing keeps the fault of its target before, which is over once it has confirmed a person's stop. */
    private Optional<ServingTarget.Fault> fault() {
        return target.fault().filter(fault -> target.stable().isPresent() || !target.confirmed()
                || Regions.leftWithNothing(state, target) || (emptiedBy(fault) && !givenUp(fault.version())));
    }

    private boolean givenUp(VersionId version) {
        return state.get(Table.VERSIONS, Table.key(target.model(), version))
                .filter(found -> found.quarantine().isEmpty()).isEmpty();
    }

    /** Whether the region serves nothing because the fault took it out of a rollout; only the cause tells that from a stop. */
    private boolean emptiedBy(ServingTarget.Fault fault) {
        return lastPart(fault.version())
                .filter(p -> p.cause().main() instanceof Cause.CannotServe cause
                        && cause.region().equals(target.region()))
                .isPresent();
    }

    /** The region's part in the last rollout that brought it the version. */
    private Optional<RegionRollout> lastPart(VersionId version) {
        return past.of(state, target.model(), r -> r.version().equals(version))
                .flatMap(r -> state.get(Table.REGION_ROLLOUTS, Table.key(r.id(), target.region())).stream())
                .filter(p -> p.step() >= 0).max(Comparator.comparingLong(RegionRollout::revision));
    }

    private Optional<Rollout> latest() {
        return state.get(Table.LATEST_ROLLOUTS, target.model().value())
                .flatMap(last -> state.get(Table.ROLLOUTS, last.rollout().value()));
    }
}
