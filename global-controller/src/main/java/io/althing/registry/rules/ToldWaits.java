package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.Table;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.rules.StepGates.Wait;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a region waits for as people are told it, with all that they should know before they act. No decision depends on it. */
public final class ToldWaits {
    private ToldWaits() {}

    /**
     * @param rule as in a {@link Wait}
     * @param detail the whole in words
     * @param frozen whether a freeze holds the region up, whatever the rule
     * @param cautions those sentences of the detail that a person should read before answering a pause
     */
    public record ToldWait(String rule, String detail, boolean frozen, List<String> cautions) {
        public ToldWait {
            cautions = List.copyOf(cautions);
        }
    }

    /** Empty if the region may take its next step, or is not in the rollout. */
    public static Optional<ToldWait> of(RegistryState state, RolloutId rollout, Region region, Clock now) {
        return RolloutSteps.place(state, rollout, region)
                .flatMap(place -> StepGates.withFaults(state, place, now).map(wait -> told(state, place, wait, now)));
    }

    private static ToldWait told(RegistryState state, RolloutSteps.Place place, Wait plain, Clock now) {
        Wait warned = StepGates.withSilence(state, place, plain);
        Optional<Wait> frozen = Freezes.beside(state, place, warned, now.time());
        Wait wait = UrgentRollouts.told(state, place.rollout().id(), frozen
                .or(() -> InconclusiveDecisions.failing(state, place, plain)
                        .map(own -> StepGates.withSilence(state, place, own)))
                .or(() -> withoutPass(state, place, warned)).or(() -> lingering(state, place, warned))
                .or(() -> Silence.ofLeaving(state, place, warned))
                .or(() -> RolloutLimit.told(state, place.rollout(), plain, now.time())
                        .map(own -> StepGates.withSilence(state, place, own)))
                .orElse(warned));
        List<String> before = Stream.concat(InconclusiveDecisions.otherAgents(state, place).stream(),
                InconclusiveDecisions.waiver(state, place).stream()).toList();
        List<String> after = costOfAbort(state, place.rollout())
                .filter(_ -> offersAbort(place.rollout(), plain) || wait.rule().equals(StepGates.FAILING)).stream()
                .toList();
        return new ToldWait(wait.rule(),
                Stream.of(before, List.of(wait.detail()), after).flatMap(List::stream)
                        .collect(Collectors.joining(". ")),
                frozen.isPresent() || plain.rule().equals(StepGates.FROZEN),
                Stream.concat(before.stream(), after.stream()).toList());
    }

    /** A pause for late harm offers a rollback instead. */
    private static boolean offersAbort(Rollout rollout, Wait wait) {
        return rollout.state() == Rollout.State.PAUSED
                ? !(rollout.cause().main() instanceof Cause.HarmOfOwnVersion
                        || rollout.cause().main() instanceof Cause.HarmOfEarlierRollout)
                : wait.rule().equals("validation");
    }

    /** Names the regions where an abort would take the version from all users. */
    private static Optional<String> costOfAbort(RegistryState state, Rollout rollout) {
        List<Region> promoted = Rollbacks.parts(state, rollout).stream()
                .filter(part -> part.full() && !part.previous().equals(Optional.of(rollout.version())))
                .map(RegionRollout::region).toList();
        return promoted.isEmpty()
                ? Optional.empty()
                : Optional.of("An abort also undoes the promotion in " + Sentences.names(promoted));
    }

    /** A rollout that has stopped still waits for a region that may serve its version against its target. */
    private static Optional<Wait> lingering(RegistryState state, RolloutSteps.Place place, Wait wait) {
        Rollout rollout = place.rollout();
        return state.get(Table.TARGETS, Table.key(rollout.model(), place.part().region()))
                .filter(target -> wait.rule().equals("not-running")
                        && place.part().phase() == RegionRollout.Phase.ROLLED_BACK
                        && Regions.lingering(state, target).contains(rollout.version()))
                .flatMap(target -> StepGates.wait("unconfirmed",
                        target.region() + " has not confirmed yet that it rolled "
                                + rollout.version() + " back, and may still serve it"));
    }

    /** A person's word alone does not move a region whose step has not passed, and a standby may be what holds that up. */
    private static Optional<Wait> withoutPass(RegistryState state, RolloutSteps.Place place, Wait wait) {
        if (place.part().stepPassed() || !List.of(StepGates.PERSON, StepGates.EVIDENCE).contains(wait.rule())) {
            return Optional.empty();
        }
        String standby = AgentLeases.doubtingStandby(state, place.part().region(), place.rollout().id())
                .map(agent -> "Agent " + agent + " holds the step up, and its status says why; stop it if it gets no"
                        + " users any more. ")
                .orElse("");
        String pause = wait.rule().equals(StepGates.EVIDENCE) && pausesForLabels(place)
                ? "The pause may still run, since it begins with the canary's first answered user. "
                : "";
        return StepGates.wait(wait.rule(), standby + pause + wait.detail()
                + (wait.rule().equals(StepGates.PERSON) ? " (the step has yet to pass its analysis, too)" : ""));
    }

    private static boolean pausesForLabels(RolloutSteps.Place place) {
        return Policies.pauseAfter(place.policy(), place.part().step()) > 0 && place.policy().analysis().metrics()
                .stream()
                .anyMatch(rule -> rule.mode() != MetricRule.Mode.DRY_RUN && rule.labelWindowMillis().isPresent());
    }
}
