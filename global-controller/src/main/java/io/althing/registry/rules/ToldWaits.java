package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.HowTo;
import io.althing.registry.Question;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.Wait;
import io.althing.registry.WaitSentences;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.ApprovalCount;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.RolloutLimit;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a region waits for as people are told it, with all that they should know before they act. No rule uses this class. */
public final class ToldWaits {
    private ToldWaits() {}

    /**
     * @param rule as in a {@link Wait}
     * @param detail the whole in words
     * @param brief the same as {@link WaitSentences#brief} has it; empty if that is no different
     * @param frozen whether a freeze holds the region up, whatever the rule
     * @param cautions those sentences of the detail that a person should read before answering a pause
     */
    public record ToldWait(String rule, String detail, Optional<String> brief, boolean frozen, List<String> cautions) {
        public ToldWait {
            cautions = List.copyOf(cautions);
        }
    }

    private record Words(String rule, String detail) {}

    /** Empty if the region may take its next step, or is not in the rollout. */
    public static Optional<ToldWait> of(RegistryState state, RolloutId rollout, Region region, Clock now) {
        return Place.of(state, rollout, region)
                .flatMap(place -> StepGates.next(state, place, now).map(wait -> {
                    ToldWait whole = told(state, place, wait, now.time(), false);
                    String brief = told(state, place, wait, now.time(), true).detail();
                    return new ToldWait(whole.rule(), whole.detail(),
                            Optional.of(brief).filter(words -> !words.equals(whole.detail())), whole.frozen(),
                            whole.cautions());
                }));
    }

    private static ToldWait told(RegistryState state, Place place, Wait wait, Instant at, boolean brief) {
        Rollout rollout = place.rollout();
        Optional<String> silence = Silence.warning(state, place.region())
                .map(warning -> brief ? place.region() + " is silent" : warning);
        String silent = silence
                .filter(_ -> place.part().open() || place.part().compares())
                .map(warning -> warning + ". ").orElse("");
        Optional<Words> frozen = withFreeze(state, place, wait, silent + words(wait, brief), silence, at);
        Words words = frozen.orElseGet(() -> {
            Words own = failing(state, place, wait, brief).or(() -> lingering(state, place, wait))
                    .orElseGet(() -> new Words(wait.rule(), detail(state, place, wait, at, brief)));
            return new Words(own.rule(), beforePass(state, place, wait) + silent + own.detail());
        });
        List<String> before = Stream.concat(otherAgents(state, place).stream(), waiver(state, place).stream()).toList();
        Optional<String> urgency = rollout.urgencyAwaited()
                .map(_ -> "Its full promotion " + words(ApprovalCount.wait(state, rollout), brief));
        List<String> after = costOfAbort(state, rollout)
                .filter(_ -> offersAbort(rollout, wait) || words.rule().equals(Wait.FAILING)).stream().toList();
        return new ToldWait(words.rule(),
                Stream.of(before, List.of(words.detail()), urgency.stream().toList(), after).flatMap(List::stream)
                        .collect(Collectors.joining(". ")),
                Optional.empty(), frozen.isPresent() || wait instanceof Wait.Frozen,
                Stream.concat(before.stream(), after.stream()).toList());
    }

    private static String words(Wait wait, boolean brief) {
        return brief ? WaitSentences.brief(wait) : wait.detail();
    }

    private static String detail(RegistryState state, Place place, Wait wait, Instant at, boolean brief) {
        return switch (wait) {
            case Wait.Person _ when !place.part().stepPassed() ->
                wait.detail() + " (the step has yet to pass its analysis, too)";
            case Wait.UnconfirmedRollback _ when !brief && Presence.present(state, place.region()) -> wait.detail()
                    + "; if its agent stays away, that delays the rollout's end by up to "
                    + PolicyRanges.duration(Silence.limit(state)) + ", unless two operators run: althing region absent "
                    + place.region() + " --reason TEXT";
            case Wait.Room _ -> room(state, place.rollout(), at);
            case Wait _ when wait.byWallClock() && RolloutLimit.wait(state, place.rollout()).isPresent() ->
                wait.detail() + "; as of now it then " + room(state, place.rollout(), at);
            default -> words(wait, brief);
        };
    }

    /** Another wait, with the freeze that follows it or that lets it last. */
    private static Optional<Words> withFreeze(RegistryState state, Place place, Wait wait, String detail,
            Optional<String> silence, Instant at) {
        return switch (wait) {
            case Wait.OfReport _ when place.part().full() -> Freezes.over(state, place, at)
                    .flatMap(frozen -> silence.map(silent -> new Words(wait.rule(),
                            frozen.detail() + ". " + (place.part().compares() ? "" : silent + ". ") + detail)));
            case Wait.Approval _,Wait.NotRunning _ when place.rollout().state().active() ->
                Freezes.wait(state, place, at)
                        .map(frozen -> new Words(wait.rule(), frozen.detail() + "; also, " + detail));
            case Wait.Validation _ ->
                Freezes.wait(state, place, at).map(frozen -> new Words(frozen.rule(), frozen.detail() + ". " + detail));
            default -> Optional.empty();
        };
    }

    /** What a resumed monitoring waits for, before whatever else holds it up. */
    private static Optional<Words> failing(RegistryState state, Place place, Wait other, boolean brief) {
        boolean frozen = other instanceof Wait.Frozen;
        if (!InconclusiveDecisions.inMonitoring(state, place.part())
                || !(frozen || other instanceof Wait.OfMonitoring)) {
            return Optional.empty();
        }
        RolloutId id = place.rollout().id();
        String left = InconclusiveDecisions.of(state, place.part()).flatMap(Question::measuresUntil)
                .map(until -> until - Silence.now(state)).filter(millis -> millis > 0 && !frozen && !brief)
                .map(millis -> ", for " + Math.ceilDiv(millis, 1000)
                        + " s more before it asks again; to keep it then all the same: "
                        + HowTo.resumeWithoutEvidence(id))
                .orElse("");
        return Optional.of(new Words(Wait.FAILING,
                place.region() + " has seen " + place.rollout().version() + " fail, and waits until it answers" + left
                        + (other instanceof Wait.Monitoring ? WaitSentences.orAbort(id) : ". " + other.detail())));
    }

    /** A rollout that has stopped still waits for a region that may serve its version against its target. */
    private static Optional<Words> lingering(RegistryState state, Place place, Wait wait) {
        var back = new Wait.UnconfirmedRollback(place.at());
        return place.target(state)
                .filter(target -> wait instanceof Wait.NotRunning && place.part().left()
                        && Targets.lingering(state, target).contains(place.rollout().version()))
                .map(_ -> new Words(back.rule(), back.detail() + ", and may still serve it"));
    }

    /** A person's word alone does not move a region whose step has not passed, and a standby may be what holds that up. */
    private static String beforePass(RegistryState state, Place place, Wait wait) {
        if (place.part().stepPassed() || !(wait instanceof Wait.Person || wait instanceof Wait.Evidence)) {
            return "";
        }
        boolean labels = Policies.pauseAfter(place.policy(), place.part().step()) > 0 && place.policy().analysis()
                .metrics().stream()
                .anyMatch(rule -> rule.mode() != MetricRule.Mode.DRY_RUN && rule.labelWindowMillis().isPresent());
        return RollCalls.doubtingStandby(state, place.region(), place.rollout().id())
                .map(agent -> "Agent " + agent
                        + " holds the step up, and its status says why; stop it if it gets no users any more. ")
                .orElse("")
                + (wait instanceof Wait.Evidence && labels
                        ? "The pause may still run, since it begins with the canary's first answered user. "
                        : "");
    }

    /** A pause for late harm offers a rollback instead. */
    private static boolean offersAbort(Rollout rollout, Wait wait) {
        return rollout.state() == Rollout.State.PAUSED
                ? !(rollout.cause().main() instanceof Cause.HarmOfOwnVersion
                        || rollout.cause().main() instanceof Cause.HarmOfEarlierRollout)
                : wait instanceof Wait.Validation;
    }

    /** Names the regions where an abort would take the version from all users. */
    private static Optional<String> costOfAbort(RegistryState state, Rollout rollout) {
        return Optional.of(Rollouts.promoted(state, rollout)).filter(promoted -> !promoted.isEmpty())
                .map(promoted -> "An abort also undoes the promotion in " + Sentences.names(promoted));
    }

    /** Whether a pause or a freeze would hold it even if there were room. */
    private static boolean held(RegistryState state, Rollout rollout, Instant at) {
        return rollout.state() == Rollout.State.PAUSED || (RolloutLimit.frozen(state, rollout, at)
                && RolloutLimit.waits(state, rollout, StepGates.clock(state, at)).allMatch(wait -> switch (wait) {
                    case Wait.Frozen _,Wait.Wave _,Wait.Required _,Wait.NothingToCompare _,Wait.Finished _ -> true;
                    default -> false;
                }));
    }

    private static String room(RegistryState state, Rollout waiting, Instant at) {
        List<Rollout> begun = RolloutLimit.approved(state).filter(rollout -> RolloutLimit.begun(state, rollout))
                .toList();
        List<Rollout> ahead = RolloutLimit.approved(state).takeWhile(rollout -> !rollout.id().equals(waiting.id()))
                .filter(rollout -> !RolloutLimit.begun(state, rollout)
                        && (held(state, waiting, at) || !held(state, rollout, at)))
                .toList();
        return "waits for room: maxConcurrentRollouts is " + RolloutLimit.most(state) + ", and the rollouts of "
                + names(state, begun, at)
                + " have begun. Raise that limit in the global policy, or wait for their end; an abort makes room too, but"
                + " undoes their promotions. Waiting rollouts begin in the order of their models' names"
                + (ahead.isEmpty() ? "" : ", so " + names(state, ahead, at) + " may take the room first");
    }

    private static String names(RegistryState state, List<Rollout> rollouts, Instant at) {
        return rollouts.stream().limit(RolloutLimit.MOST_FROZEN)
                .map(rollout -> rollout.model() + (RolloutLimit.frozen(state, rollout, at) ? " (frozen)" : "")
                        + (rollout.state() == Rollout.State.PAUSED ? " (paused)" : ""))
                .collect(Collectors.joining(", ")) + (rollouts.size() > RolloutLimit.MOST_FROZEN ? " and others" : "");
    }

    /** Whoever ends a pause or a freeze may not know of a waiver that was given before. */
    static Optional<String> waiver(RegistryState state, Place place) {
        return Optional.of(place.region()).filter(InconclusiveDecisions.waived(state, place.rollout())::contains)
                .map(region -> region
                        + (place.part().full()
                                ? " may end its monitoring and keep the version"
                                : " may take its remaining steps")
                        + " without evidence");
    }

    /** A question has the words of one agent, and its answer holds for all agents of the region. */
    static Optional<String> otherAgents(RegistryState state, Place place) {
        List<String> agents = RollCalls.doubting(state, place.region(), place.rollout().id());
        return agents.isEmpty() || place.rollout().state() != Rollout.State.PAUSED
                || !InconclusiveDecisions.asks(state, place.part())
                        ? Optional.empty()
                        : Optional.of("Before you answer, read the analysis of agent " + String.join(" and ", agents)
                                + ": the question has only one agent's view");
    }
}
