package io.althing.registry;

import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts each {@link Wait} into words. */
public final class WaitSentences {
    private WaitSentences() {}

    public static String of(Wait wait) {
        return switch (wait) {
            case Wait.NotInRollout w -> "no rollout " + w.rollout() + " in " + w.region();
            case Wait.Approval w -> approval(w);
            case Wait.OpenVote w -> "rollback vote " + w.vote() + " is open for " + seconds(w.millisLeft()) + "; "
                    + lacking(w);
            case Wait.NotRunning w -> "the rollout is " + w.state() + ": " + Sentences.of(w.cause()) + remedy(w);
            case Wait.Finished w -> w.region() + " is " + w.phase();
            case Wait.OnHold w -> w.region() + " is paused or absent";
            case Wait.UnconfirmedStep w -> unconfirmed(w.at()) + w.exit()
                    .map(exit -> "; if its agent stays away, " + of(exit))
                    .orElse("; that was its stable version before this rollout");
            case Wait.UnconfirmedRollback(Wait.At at) ->
                at.region() + " has not confirmed yet that it rolled " + at.version() + " back";
            case Wait.NoStable w -> w.exit().at().region() + " cannot serve " + w.fault().version()
                    + ", which it needs beside " + w.exit().at().version() + " (" + w.fault().why() + ")"
                    + w.lingering().map(version -> "; it may still serve " + version).orElse("") + ". Mend that, or "
                    + of(w.exit()) + ". A later rollout there needs no " + w.fault().version()
                    + " if the region's policy is allAtOnce without monitoring";
            case Wait.Monitoring(Wait.At at, boolean holdback, long millis) -> at.region() + (holdback
                    ? " compares " + at.version() + " with the version before until it has served it for "
                    : " has no holdback to compare " + at.version() + " with, and keeps the version before loaded for ")
                    + PolicyRanges.duration(millis) + "; to take it back from all users: "
                    + HowTo.switchBack(at.rollout());
            case Wait.NoHoldback(Wait.At at, ServingTarget.Fault fault) -> at.region() + " cannot serve "
                    + fault.version() + " (" + fault.why()
                    + "), so its monitoring stands still. Mend that, or end the monitoring and keep " + at.version()
                    + ": " + HowTo.rollback(at.model(), fault.version(), List.of(at.region()));
            case Wait.Validation(Wait.At at) -> at.region() + " tries " + at.version()
                    + " with recorded requests before it gets any traffic" + orAbort(at.rollout());
            case Wait.Frozen w -> w.at().region() + " is frozen until " + w.until() + " by " + w.by() + " ("
                    + w.reason()
                    + (w.freezes() == 1 ? ")" : "), the longest of " + w.freezes() + " freezes that hold it")
                    + "; " + HowTo.unfreeze(w.freeze(), w.at().model());
            case Wait.Lacking w -> Sentences.of(w.what()) + orAbort(w.at().rollout());
            case Wait.ClosedWindow w -> w.at().region() + " takes no steps " + (w.atLeast() ? "at least " : "")
                    + w.until().map(end -> "until " + end).orElse("within a year")
                    + (w.descriptions().isEmpty() ? "" : " (" + String.join("; ", w.descriptions()) + ")")
                    + "; to go on all the same: " + HowTo.passWindows(w.at().rollout());
            case Wait.NothingToCompare(Wait.At at) -> at.region() + " serves nothing of " + at.model()
                    + " to compare with, and waits until the other regions have promoted";
            case Wait.Required w -> w.region() + " waits until " + w.other()
                    + (w.monitored() ? " has promoted and monitored it" : " has promoted");
            case Wait.Wave w -> w.region() + " goes in wave " + w.wave() + " and waits for " + w.other();
            case Wait.Bake w -> w.region() + " waits " + seconds(w.millisLeft()) + " for " + w.other() + " to bake";
            case Wait.Skew w -> Sentences.of(w.cause());
            case Wait.Room w ->
                "waits for one of `althing rollout list --active` to end, since maxConcurrentRollouts is " + w.most();
            case Wait.AgentRolledBack w -> "agent " + w.agent() + " of " + w.at().region()
                    + " has rolled the canary back, which the region has yet to report" + orLeave(w.at(), w.exit());
            case Wait.Person(Wait.At at) -> of(at) + " waits for a person: " + HowTo.endPauses(at.rollout());
            case Wait.Pause w ->
                of(w.at()) + " pauses " + seconds(w.millisLeft()) + (w.thenPerson() ? ", then a person decides" : "");
            case Wait.Evidence w ->
                of(w.at()) + " waits for enough samples and no sign of harm" + orLeave(w.at(), w.exit());
            case Wait.Proof w -> of(w.at()) + " waits for evidence that harm is within its promote bounds"
                    + orLeave(w.at(), w.exit());
            case Wait.Lockstep w -> w.at().region() + " at " + BasisPoints.percent(w.at().basisPoints())
                    + " waits until " + w.other() + " has as much, which is at "
                    + BasisPoints.percent(w.otherBasisPoints());
            case Wait.Silent(Wait.Exit exit) ->
                exit.at().region() + " takes its next step once its agent is heard from; to " + of(exit);
            case Wait.HeardAgain w -> w.region() + " was silent, and has " + seconds(w.millisLeft())
                    + " to report what happened to its canary meanwhile";
        };
    }

    /** How a person takes the region out, after "to". */
    public static String of(Wait.Exit exit) {
        Wait.At at = exit.at();
        return (exit.strands()
                ? "end the rollout there and in the regions that wait for it"
                : "go on without " + at.region())
                + (exit.stop()
                        ? ", and serve nothing there: " + HowTo.stop(at.model(), List.of(at.region()))
                        : ": " + HowTo.takeOut(at));
    }

    public static String orAbort(RolloutId rollout) {
        return "; to end the rollout: " + HowTo.abort(rollout);
    }

    private static String orLeave(Wait.At at, Optional<Wait.Exit> exit) {
        return exit.map(own -> "; to " + of(own)).orElseGet(() -> orAbort(at.rollout()));
    }

    private static String of(Wait.At at) {
        return at.region() + switch (at.share()) {
            case ANSWERS -> " at ";
            case COPIES -> " with copies of ";
            case CEILING -> " at up to ";
        } + BasisPoints.percent(at.basisPoints());
    }

    private static String unconfirmed(Wait.At at) {
        return at.region() + " has not confirmed yet that " + switch (at.share()) {
            case ANSWERS -> "it serves " + at.version() + " at ";
            case COPIES -> at.version() + " gets copies of ";
            case CEILING -> "it serves " + at.version() + " at up to ";
        } + BasisPoints.percent(at.basisPoints());
    }

    private static String approval(Wait.Approval wait) {
        return "waits for "
                + Stream.concat(approvals(wait.admins(), "admins"), approvals(wait.approvers(), "approvers"))
                        .collect(Collectors.joining(" and "))
                + " other than " + String.join(", ", wait.requesters())
                + wait.millisLeft().map(Duration::ofMillis).map(left -> ", for " + (left.toHours() >= 2
                        ? left.toHours() + " h " + left.toMinutesPart() + " min"
                        : left.toMinutes() + " minutes") + " more").orElse("")
                + ": " + HowTo.approve(wait.rollout());
    }

    private static Stream<String> approvals(int count, String by) {
        return count == 0 ? Stream.empty() : Stream.of(count + (count == 1 ? " approval by " : " approvals by ") + by);
    }

    /** The same without a countdown, the rollout's reason, or the advice to go on without an agent that has yet to confirm. */
    public static String brief(Wait wait) {
        return switch (wait) {
            case Wait.Approval w ->
                approval(new Wait.Approval(w.rollout(), w.admins(), w.approvers(), w.requesters(), Optional.empty()));
            case Wait.OpenVote w -> "rollback vote " + w.vote() + " is open; " + lacking(w);
            case Wait.NotRunning w -> "the rollout is " + w.state() + remedy(w);
            case Wait.UnconfirmedStep w when w.exit().isPresent() -> unconfirmed(w.at());
            case Wait.Bake w -> w.region() + " waits for " + w.other() + " to bake";
            case Wait.Pause w -> of(w.at()) + " pauses";
            case Wait.HeardAgain w -> w.region() + " may still report what happened while it was silent";
            default -> of(wait);
        };
    }

    private static String lacking(Wait.OpenVote vote) {
        if (!vote.silent().isEmpty()) {
            return "no vote yet from " + Sentences.names(vote.silent());
        }
        return vote.mayVeto().isEmpty()
                ? "no side has enough votes yet"
                : Sentences.names(vote.mayVeto()) + " may still veto";
    }

    private static String remedy(Wait.NotRunning wait) {
        return wait.state() == Rollout.State.PAUSED && wait.cause().parts().noneMatch(Cause.ToDecide.class::isInstance)
                ? "; to go on: " + HowTo.resume(wait.rollout()) + ", to end it: " + HowTo.abort(wait.rollout())
                : "";
    }

    private static String seconds(long millis) {
        return Math.ceilDiv(Math.max(0, millis), 1000) + " s more";
    }
}
