package io.althing.registry;

import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts each {@link Cause} into words, for the API, the command line and the console. Nothing stored depends on them, and no code reads them. */
public final class Sentences {

    private Sentences() {}

    /** One or more clauses, without a capital letter or a full stop. */
    public static String of(Cause cause) {
        return switch (cause) {
            case Cause.Text c -> c.text();
            case Cause.Waits c -> WaitSentences.of(c.reason());
            case Cause.WayOut c -> WaitSentences.of(c.exit());
            case Cause.Converted c -> c.text();
            case Cause.Refused c -> HowTo.refusal(c.kind(), c.facts().stream().map(Sentences::of).toList());
            case Cause.Several c -> joined(c.causes(), Sentences::of, "; ");
            case Cause.Pauses c -> joined(c.causes(), Sentences::of, "; paused before: ");
            case Cause.BecauseOf c -> "because of " + c.version() + ": " + of(c.cause());
            case Cause.LookIntoIt _ -> "a person must look into this, then resume or abort the rollout";
            case Cause.OfPerson c -> person(c);
            case Cause.OfAgent c -> agent(c);
            case Cause.OfVote c -> vote(c);
            case Cause.PolicyFault c -> c.field() + " " + c.value() + ": " + of(c.problem());
            case Cause.OfRegion c -> region(c);
            case Cause.OfOrder c -> order(c);
            case Cause.OfProgress c -> progress(c);
            case Cause.OfRecovery c -> recovery(c);
            case Cause.OfMainModel c -> mainModel(c);
            case Cause.OfRemains c -> remains(c);
            case Cause.ToDecide c -> decision(c);
        };
    }

    /** The same after words that tell of a rollback already. */
    public static String afterRollback(Cause cause) {
        return switch (cause) {
            case Cause.RolledBack c -> signed(c.by(), of(c.grounds()));
            case Cause.Several(List<Cause> all) when !all.isEmpty() ->
                afterRollback(all.getFirst()) + "; " + of(new Cause.Several(all.subList(1, all.size())));
            default -> of(cause);
        };
    }

    private static String person(Cause.OfPerson cause) {
        return switch (cause) {
            case Cause.ByPerson c -> signed(c.by(), c.reason());
            case Cause.Approved c -> "approved by " + c.by();
            case Cause.Rejected c -> "rejected " + by(c.by(), c.reason());
            case Cause.NotApproved c -> "not approved in time: " + c.given() + " of " + c.needed() + " approvals came";
            case Cause.Aborted c -> "aborted " + by(c.by(), c.reason())
                    + (c.unconfirmed().isEmpty()
                            ? ""
                            : " before " + names(c.unconfirmed()) + " confirmed the rollback");
            case Cause.RolledBack c -> "rolled back: " + signed(c.by(), of(c.grounds()));
            case Cause.Stopped c -> "stopped: " + signed(c.by(), of(c.grounds()));
            case Cause.PromotedInFull c -> "promoted in full: " + signed(c.by(), c.reason());
            case Cause.PausedSinceRequest _ ->
                "the rollout has paused since; request the full promotion again if it is still meant";
        };
    }

    private static String agent(Cause.OfAgent cause) {
        return switch (cause) {
            case Cause.AnalysisFailed c -> "analysis failed: " + c.basis();
            case Cause.LateHarm c -> "analysis failed in " + c.region() + ", which " + switch (c.lateness()) {
                case REGION_HAD_LEFT -> "could not say so before it left the rollout";
                case ROLLOUT_HAD_ENDED -> "could not say so before the rollout ended";
                case ONLY_IN_JOURNAL -> "could not report it in time";
                case REGION_ABSENT -> "is absent and has no vote";
            } + ": " + c.basis();
            case Cause.UndecidedHarm c -> "analysis failed in " + c.region() + ", and rollout " + c.rollout()
                    + " ended without a decision about it";
            case Cause.FailedInRollout c -> "analysis failed in rollout " + c.rollout();
            case Cause.ProbationFailed c -> c.version() + " failed its probation in " + c.region();
            case Cause.Found c -> c.region() + ": " + c.finding() + ": " + c.basis();
            case Cause.Invalid c -> c.region() + " did not accept " + c.version() + " before any traffic: " + c.basis();
            case Cause.CannotServe c ->
                c.region() + " cannot serve " + c.model() + " " + c.version() + ": " + c.basis();
            case Cause.WentBackAlone c -> c.region() + " rolled back by itself"
                    + (c.concern().isEmpty() ? ", without contact to a majority" : ": " + c.concern());
            case Cause.Alarmed c -> "alarm in " + names(c.regions()) + ": " + c.basis();
        };
    }

    private static String vote(Cause.OfVote cause) {
        return switch (cause) {
            case Cause.Voted c -> "rollback vote " + c.rollbackVote() + ": " + of(c.count());
            case Cause.VotedWithoutEffect c -> "rollback vote " + c.rollbackVote() + ": " + of(c.count()) + (c.absent()
                    ? ", but the regions that abortScope takes back are absent"
                    : ", but no region voted for the rollback, and abortScope takes back only those that did");
            case Cause.Veto c -> "veto of " + c.region() + ", which votes to keep the version";
            case Cause.VotesForRollback c ->
                c.quorum().map(rule -> rule.name().toLowerCase(Locale.ROOT) + ": ").orElse("")
                        + votes(c.votes(), c.total(), "for rollback", c.needed());
            case Cause.CombinedEvidence c -> "combined evidence reached " + odds(c.alpha());
            case Cause.VotesToKeep c -> votes(c.votes(), c.total(), "to keep", c.needed());
            case Cause.TooFewVotes c -> (c.atDeadline() ? "undecided at the deadline: " : "open: ")
                    + votes(c.votes(), c.total(), "for rollback", c.needed());
            case Cause.TooFewVoters c ->
                "by untrustedRegions, " + c.needed() + " regions must vote for it themselves, and "
                        + c.voters() + " did";
            case Cause.VotersAwaited c -> "waits for " + names(c.regions());
            case Cause.Objected(Region voter, PolicySet.Objection o) ->
                voter + " rejects " + o.region() + "'s " + o.field() + " " + o.value() + " (" + o.bound() + ")";
            case Cause.PoliciesUndecided c ->
                "undecided at the deadline: " + c.voters() + " of " + c.regions() + " regions voted";
        };
    }

    private static String region(Cause.OfRegion cause) {
        return switch (cause) {
            case Cause.Added c -> "it is new, and its agent has not reported yet; added " + by(c.by(), c.reason());
            case Cause.Ordered c -> by(c.by(), c.reason());
            case Cause.DeclaredAbsent c -> of(c.first()) + ", confirmed " + by(c.second().by(), c.second().reason());
            case Cause.AgentSilent c -> "its agent was silent for " + PolicyRanges.duration(c.millis());
            case Cause.AgentReports _ -> "it was absent, and its agent reports now";
            case Cause.BroughtBack c -> "it was absent, and is brought back " + by(c.by(), c.reason());
            case Cause.RegionGone c -> c.region() + switch (c.gone()) {
                case REMOVED -> " was removed";
                case DECLARED_ABSENT -> " was declared absent";
                case ABSENT -> " is absent";
                case ON_HOLD -> " is on hold";
            };
            case Cause.RegionPutOnHold c -> c.region() + " was put on hold by " + c.by();
            case Cause.RegionSilent c -> c.region() + " was silent for " + PolicyRanges.duration(c.millis())
                    + (c.absent() ? " and is absent" : "");
            case Cause.AgentJoined c -> c.agent() + (c.again() ? " is back" : " joined");
            case Cause.LeaseLost c -> c.agent() + " is silent and lost its lease";
            case Cause.AgentForgotten c -> c.agent() + " was forgotten by " + c.by();
            case Cause.LeaderUnused _ -> "no users come to the former leader";
        };
    }

    private static String order(Cause.OfOrder cause) {
        return switch (cause) {
            case Cause.AwaitedLeft c -> "waited for " + names(c.regions()) + ", which left the rollout";
            case Cause.AwaitedMonitoringEnded c ->
                "waited for the monitoring in " + c.region() + ", which a rollback ended early";
            case Cause.VersionSkew c -> c.region() + "'s policy allows " + c.most() + " other versions of " + c.model()
                    + " at once; regions that are not part of the rollout serve " + c.others()
                    + ". Roll one of them out there first";
            case Cause.WaveRolledBack c -> "no region of a wave before promoted the version: " + names(c.wave())
                    + " rolled it back. To go on without them: "
                    + HowTo.start(c.model(), c.version(), List.of(c.region()));
            case Cause.RequiredWentBack c -> c.region() + "'s policy requires that " + c.required() + " serves "
                    + c.version() + " first, and it does not now";
            case Cause.NoneCanBegin c -> "no region can begin without " + c.without() + ": " + of(c.cause());
        };
    }

    private static String progress(Cause.OfProgress cause) {
        return switch (cause) {
            case Cause.Requested _ -> "requested";
            case Cause.Waiting _ -> "waiting";
            case Cause.Step c -> "step " + c.step() + ": " + BasisPoints.percent(c.weightBasisPoints())
                    + (c.mirrored() ? " mirrored" : "");
            case Cause.Promoted _ -> "promoted";
            case Cause.HasAllTraffic c ->
                c.version() + " has all traffic but any holdback; regions keep the version before ready";
            case Cause.Confirmed c -> "every region confirmed that it serves " + c.version() + " at 100 %"
                    + (c.without().isEmpty() ? "" : ", without " + names(c.without()) + " (absent or on hold)");
            case Cause.ServedWherePresent c -> "every region that is not absent serves " + c.version();
            case Cause.Partly c -> partly(c);
            case Cause.Left c -> c.region() + " left it (" + of(c.cause()) + ")";
            case Cause.NotConfirmedInTime c -> "not confirmed in time by " + names(c.regions());
            case Cause.FellSilent c -> "not confirmed by " + names(c.regions()) + ", which fell silent";
            case Cause.MonitoringReplaced c -> "rollout " + c.next() + " ended its monitoring";
        };
    }

    private static String partly(Cause.Partly cause) {
        String lacking = joined(cause.lacking(), left -> left.region() + " (" + of(left.cause()) + ")", ", ");
        return Stream.concat(lacking.isEmpty() ? Stream.empty() : Stream.of("served everywhere but in " + lacking),
                cause.serving().stream().map(left -> left.region() + " left the rollout and serves " + cause.version()
                        + " all the same (" + of(left.cause()) + ")"))
                .collect(Collectors.joining("; "));
    }

    private static String recovery(Cause.OfRecovery cause) {
        return switch (cause) {
            case Cause.RollbackConfirmed _ -> "confirmed by every region";
            case Cause.RollbackUnconfirmed c -> "the rollback is not confirmed in time by " + late(c.regions())
                    + ", which may still serve " + c.version() + ": a person must check";
            case Cause.RecoveryUnreported c ->
                late(c.regions()) + " did not say in time whether its users recovered; a person must check";
            case Cause.Recovered c -> "users recovered in " + (c.unserved().isEmpty()
                    ? "every region"
                    : names(c.regions()) + ", but the model is not served in " + names(c.unserved()));
            case Cause.NotRecovered c -> "users did not recover in " + names(c.regions()) + "; a person must check";
            case Cause.StoppedBeforeRecovery c -> "the model was stopped "
                    + (c.regions().isEmpty() ? "" : "in " + names(c.regions()) + " ") + "before recovery was reported";
            case Cause.RecoveryCutShort c -> "rollout " + c.next() + " began before " + (c.unconfirmed().isEmpty()
                    ? "recovery was reported"
                    : names(c.unconfirmed()) + " confirmed the rollback");
        };
    }

    private static String mainModel(Cause.OfMainModel cause) {
        return switch (cause) {
            case Cause.SameFiles c -> "same files as " + c.model() + " " + c.version();
            case Cause.SameFilesQuarantined c ->
                "with " + c.model() + " " + c.version() + ", whose files it has: " + of(c.cause());
            case Cause.MainModelUnserved _ -> "its main model is not served";
            case Cause.MainModelWentBack c ->
                "its main model has gone back" + (c.many() ? " behind many micro-versions that it had" : "");
        };
    }

    private static String remains(Cause.OfRemains cause) {
        return switch (cause) {
            case Cause.ServesNothing c -> c.region() + " serves nothing of " + c.model()
                    + " now, because it has served no other version that never failed";
            case Cause.Kept c -> names(c.regions()) + " served no other version that never failed, so " + c.version()
                    + " stays. To serve nothing there: " + HowTo.stop(c.model(), c.regions());
            case Cause.KeptPrevious c -> "it keeps " + c.version() + " for want of another version";
            case Cause.ServedAsBefore _ -> "it serves the version on, as before the rollout";
            case Cause.StillServed c -> "an earlier rollout brought " + c.version() + " to " + names(c.regions())
                    + ", where it is still served. " + switch (c.remedy()) {
                        case ROLL_BACK -> "To roll it back there: " + rollback(c.model(), c.version());
                        case ROLL_BACK_IF_HARMFUL -> "Only if it does harm there: " + rollback(c.model(), c.version());
                        case STOP_IF_HARMFUL ->
                            "Only if it does harm there, serve nothing instead, since there is no way back: "
                                    + HowTo.stop(c.model(), c.regions());
                    };
            case Cause.Spared c -> c.version() + " is still served in " + names(c.regions()) + ", because "
                    + names(c.vetoes()) + " has a veto and no checks of it. To roll it back there: "
                    + rollback(c.model(), c.version());
            case Cause.OnlySlower c ->
                c.version() + " has served well and was only slower, so it stays a rollback target";
            case Cause.AwaitsApproval c ->
                "rollout " + c.rollout() + " waits for approval to bring " + c.version() + " to "
                        + names(c.regions()) + ". To end it: " + HowTo.abort(c.rollout());
            case Cause.MayTryAgain c -> "to try again: " + HowTo.start(c.model(), c.version(), c.regions());
        };
    }

    private static String decision(Cause.ToDecide cause) {
        return switch (cause) {
            case Cause.ResumeOrAbort c ->
                (c.people().isEmpty() ? "an operator" : String.join(", ", c.people()) + " or another operator")
                        + " decides: " + HowTo.resume(c.rollout()) + ", or " + HowTo.abort(c.rollout());
            case Cause.MeasureOn c ->
                (c.waived() ? "to go on once that has ended, still without evidence" : "to go on measuring")
                        + ": " + HowTo.resume(c.rollout()) + " (or " + HowTo.withoutEvidence() + "), to end it: "
                        + HowTo.abort(c.rollout());
            case Cause.HarmOfOwnVersion c -> of(c.harm()) + ". To roll it back: " + rollback(c.model(), c.version())
                    + ", to go on: " + HowTo.resume(c.rollout());
            case Cause.HarmOfEarlierRollout c -> c.model() + " " + c.failed() + ": " + of(c.harm()) + ". "
                    + (c.version().equals(c.failed())
                            ? "This rollout brings it to more users. To take it back: "
                            : "It still serves in " + names(c.comparing()) + ", which compare " + c.version()
                                    + " with it. To take it back there: ")
                    + rollback(c.model(), c.failed()) + ", to go on: " + HowTo.resume(c.rollout());
        };
    }

    /** An error probability such as 0.001 as "1 in 1000". */
    public static String odds(BigDecimal alpha) {
        return "1 in " + BigDecimal.ONE.divide(alpha, 0, RoundingMode.HALF_UP).toPlainString();
    }

    public static String names(List<Region> regions) {
        return joined(regions, Region::value, ", ");
    }

    /** The regions, each with what it cannot serve. */
    public static String late(List<Cause.LateRegion> regions) {
        return joined(regions, late -> late.region()
                + late.fault().map(fault -> " (cannot serve " + fault.version() + ": " + fault.why() + ")").orElse(""),
                ", ");
    }

    private static String rollback(ModelName model, VersionId version) {
        return HowTo.rollback(model, version, List.of());
    }

    private static String votes(int votes, int total, String side, int needed) {
        return votes + " of " + total + " votes " + side + ", " + needed + " needed";
    }

    private static String signed(String by, String reason) {
        return reason.isBlank() ? "by " + by : reason + " (by " + by + ")";
    }

    private static String by(String by, String reason) {
        return "by " + by + (reason.isBlank() ? "" : ": " + reason);
    }

    private static <T> String joined(List<T> items, Function<T, String> words, String between) {
        return items.stream().map(words).collect(Collectors.joining(between));
    }
}
