package io.althing.console.rollout;

import io.althing.console.layout.AgentReports;
import io.althing.history.Difference;
import io.althing.page.Words;
import io.althing.registry.Clock;
import io.althing.registry.ModelDetails;
import io.althing.registry.Probation;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * A rollout's way through the regions.
 *
 * @param label as {@link Labelled} has it
 */
public record Journey(Rollout rollout, String label, Optional<String> title, List<Part> parts) {
    private static final String UNCONFIRMED = "not confirmed yet";

    public Journey {
        parts = List.copyOf(parts);
    }

    /**
     * One region's part.
     *
     * @param share of the users, in basis points; 0 at a step that gives none or no fixed one
     * @param waits what the next step waits for, or why the region is where it is
     * @param paused whether it waits for the end of the rollout's pause
     * @param patience the policy's maxDuration in milliseconds, while the region waits for evidence on its canary
    */
    public record Part(Region region, String phase, int share, List<Step> steps, String waits, boolean paused,
            OptionalLong patience) {
        public Part {
            steps = List.copyOf(steps);
        }
    }

    /**
     * A step of the region's policy.
     *
     * @param state "done", "now" or "next"; "undone" where the version was rolled back after its last step
     * @param pause what follows it: a time, a person, or nothing
     */
    public record Step(String words, String state, String pause) {}

    public static Journey of(RegistryState state, Rollout rollout, Clock now) {
        return of(state, rollout, now, AgentReports.UNKNOWN);
    }

    public static Journey of(RegistryState state, Rollout rollout, Clock now, AgentReports agents) {
        return new Journey(rollout, Labelled.of(state, rollout).label(), ModelDetails.titleOf(state, rollout.model()),
                state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                        .map(part -> part(state, rollout, part, now, agents)).toList());
    }

    /** What the region waits for. The reason of a pause is long, and the same for all regions. */
    public String waits(Part part) {
        return parts.stream().filter(other -> part.paused() && other.paused() && other.waits().equals(part.waits()))
                .findFirst().filter(first -> !first.equals(part)).map(first -> "paused, like " + first.region())
                .orElse(part.waits());
    }

    private static Part part(RegistryState state, Rollout rollout, RegionRollout part, Clock now, AgentReports agents) {
        Optional<String> loading = agents.loading(part.region(), rollout.model(), rollout.version());
        // the way to go on without a region is for one whose agent does not report
        Function<ToldWaits.ToldWait, String> words = wait -> wait.rule().equals("unconfirmed")
                && agents.heard(part.region()) ? loading.or(wait::brief).orElse(wait.detail()) : wait.detail();
        RegionPolicy policy = ModelPolicies.of(state, rollout, part);
        String waits = part.open() || part.phase() == RegionRollout.Phase.MONITORING
                ? ToldWaits.of(state, rollout.id(), part.region(), now)
                        .map(wait -> (unsaid(state, rollout, part, wait) ? loading.orElse(UNCONFIRMED) + "; " : "")
                                + words.apply(wait))
                        .orElse("")
                : part.phase() == RegionRollout.Phase.ROLLED_BACK
                        ? back(state, rollout, part)
                        : withWait(promoted(state, rollout, part),
                                unconfirmed(state, rollout, part, now).map(words).orElse(""));
        boolean fixed = part.phase() != RegionRollout.Phase.CANARY
                || policy.steps().get(part.step()) instanceof RegionPolicy.Step.SetWeight;
        boolean never = part.phase() == RegionRollout.Phase.WAITING && rollout.state().ended();
        boolean undone = undone(state, rollout, part);
        return new Part(part.region(),
                never ? "not begun" : undone ? Words.of(RegionRollout.Phase.ROLLED_BACK) : Words.phase(rollout, part),
                fixed && !undone ? part.weightBasisPoints() : 0,
                steps(policy, part, Difference.previous(state, rollout, part), rollout.version()).stream()
                        .map(step -> undone ? new Step(step.words(), "undone", step.pause()) : step).toList(),
                quarantine(state, rollout, part) + waits,
                rollout.state() == Rollout.State.PAUSED
                        && (part.open() || part.phase() == RegionRollout.Phase.MONITORING),
                part.phase() == RegionRollout.Phase.CANARY
                        && (part.passed() < part.step() || StepGates.next(state, rollout.id(), part.region(), now)
                                .filter(wait -> wait.rule().equals("promote-evidence")).isPresent())
                                        ? OptionalLong.of(policy.analysis().maxDurationMillis())
                                        : OptionalLong.empty());
    }

    private static String withWait(String serves, String wait) {
        if (wait.isEmpty()) {
            return serves;
        }
        return serves.isEmpty() || serves.equals(UNCONFIRMED) ? wait : serves + "; " + wait;
    }

    /** Why a rollout still waits for a promoted region. */
    private static Optional<ToldWaits.ToldWait> unconfirmed(RegistryState state, Rollout rollout, RegionRollout part,
            Clock now) {
        return rollout.state().ended()
                ? Optional.empty()
                : ToldWaits.of(state, rollout.id(), part.region(), now)
                        .filter(wait -> wait.rule().equals("unconfirmed"));
    }

    /** A region stays promoted in the rollout when its version is rolled back afterwards. */
    private static boolean undone(RegistryState state, Rollout rollout, RegionRollout part) {
        String place = Table.key(rollout.model(), part.region());
        return part.full()
                && state.get(Table.TARGETS, place).filter(target -> target.names(rollout.version())).isEmpty()
                && (RolloutList.quarantine(state, rollout).isPresent() || state.get(Table.LAST_ROLLBACKS, place)
                        .filter(last -> last.version().equals(rollout.version())).isPresent());
    }

    /** The reason of the request has overridden it, perhaps unknowingly: whoever approves must know. */
    private static String quarantine(RegistryState state, Rollout rollout, RegionRollout part) {
        return rollout.state() == Rollout.State.AWAITING_APPROVAL && part.open()
                ? state.get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                        .flatMap(version -> Segments.quarantine(state, version))
                        .map(why -> rollout.version() + " is quarantined (" + why + "); ").orElse("")
                : "";
    }

    /** Whether the region has yet to confirm its step, and waits for something else first. */
    private static boolean unsaid(RegistryState state, Rollout rollout, RegionRollout part, ToldWaits.ToldWait wait) {
        return part.phase() == RegionRollout.Phase.CANARY && !wait.rule().equals("unconfirmed")
                && state.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                        .filter(target -> !target.confirmed()).isPresent();
    }

    /** Until the region says that it followed, its users may still get the version. They may also have it from another rollout. */
    private static String back(RegistryState state, Rollout rollout, RegionRollout part) {
        return state.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                .map(target -> {
                    if (target.names(rollout.version())) {
                        return (target.confirmed() ? "serves " : "is to serve ") + CanaryWords.target(state, target)
                                + " now; ";
                    }
                    return Targets.lingering(state, target).contains(rollout.version())
                            ? "not confirmed yet, may still serve " + rollout.version() + "; "
                            : "";
                }).orElse("") + part.why()
                + switch (part.recovery()) {
                    case WATCHING -> "; watches whether its users recover";
                    case NOT_RECOVERED -> "; its users did not recover";
                    case UNKNOWN -> "; not known whether its users recovered";
                    case NONE, RECOVERED -> "";
                };
    }

    /** A region stays promoted in the rollout whatever it serves; this tells where the two differ. */
    private static String promoted(RegistryState state, Rollout rollout, RegionRollout part) {
        if (state.get(Table.MODELS, rollout.model().value()).filter(model -> RolloutList.belongs(rollout, model))
                .isEmpty()) {
            return "the model was renamed or deleted since";
        }
        if (state.get(Table.REGIONS, part.region().value()).isEmpty()) {
            return "the region was removed since";
        }
        VersionId version = rollout.version();
        return state.get(Table.TARGETS, Table.key(rollout.model(), part.region())).map(target -> {
            if (!target.names(version)) {
                String aim = CanaryWords.target(state, target);
                if (Targets.lingering(state, target).contains(version)) {
                    return "is to serve " + aim + " now; not confirmed yet, may still serve " + version;
                }
                return target.confirmed() ? "serves " + aim + " now" : "is to serve " + aim + " now; not confirmed yet";
            }
            if (target.actual().filter(actual -> actual.stable().equals(Optional.of(version))
                    || actual.canary().equals(Optional.of(version))).isEmpty()) {
                return target.fault().map(fault -> "cannot serve " + fault.version() + ": " + fault.why())
                        .orElse(UNCONFIRMED);
            }
            return state.get(Table.VERSIONS, Table.key(rollout.model(), version))
                    .flatMap(row -> Segments.quarantine(state, row))
                    .map(why -> "serves " + version + ", which is quarantined: " + why)
                    .or(() -> target.actual().flatMap(actual -> canary(state, target, actual, version)))
                    .or(() -> target.probation().filter(own -> own.rollout().equals(rollout.id()))
                            .flatMap(Probation::until).filter(Instant.now()::isBefore)
                            .map(until -> "on probation until " + Words.time(until) + " UTC"))
                    .orElse("");
        }).orElse("");
    }

    private static Optional<String> canary(RegistryState state, ServingTarget target, ServingTarget.Actual actual,
            VersionId version) {
        String share = CanaryWords.range(state, target).filter(range -> target.confirmed())
                .orElse(Words.share(actual.weightBasisPoints()));
        return actual.canary().filter(canary -> canary.equals(version) || actual.answersWith(canary))
                .map(canary -> target.confirmed()
                        ? canary + " has " + share + " of the users now"
                        : canary + " had " + share + " of the users at the region's last report");
    }

    private static List<Step> steps(RegionPolicy policy, RegionRollout part, Optional<VersionId> previous,
            VersionId version) {
        boolean direct = previous.isEmpty() || (previous.get().equals(version) && (part.full() || part.step() < 0));
        var steps = new ArrayList<Step>();
        for (int i = direct ? policy.steps().size() - 1 : 0; i < policy.steps().size(); i++) {
            if (policy.steps().get(i).basisPoints() > 0) {
                boolean over = part.full() || i < part.step();
                boolean now = i == part.step() && part.phase() == RegionRollout.Phase.CANARY;
                steps.add(new Step(CanaryWords.of(policy.steps().get(i)), over ? "done" : now ? "now" : "next",
                        pause(policy, i, now && part.lifted() >= i, part.slow() && !over)));
            }
        }
        return steps;
    }

    /** @param lifted whether a person has ended the pause in advance */
    private static String pause(RegionPolicy policy, int step, boolean lifted, boolean doubled) {
        boolean person = !lifted && Policies.waitsForPerson(policy, step);
        long pause = Policies.pauseAfter(policy, step) * (doubled ? 2 : 1);
        if (pause == 0) {
            return person ? "then a person" : "";
        }
        return "then " + (pause < 1000 ? pause + " ms" : Words.duration(Duration.ofMillis(pause)))
                + (person ? " and a person" : "");
    }
}
