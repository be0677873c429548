package io.althing.page;

import io.althing.registry.Alarm;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.VersionRef;
import io.althing.registry.command.Event;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import io.althing.registry.values.Texts;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Things of the registry as people read them. */
public final class Words {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final int LONGEST_TEXT = 120;

    private Words() {}

    /** A constant such as {@code ROLLED_BACK} as "rolled back". */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * A rollout's state, unless a freeze holds it up.
     *
     * @param open its regions that have steps left, and {@code frozen} whether a freeze holds one
     */
    public static String state(Rollout.State state, List<Region> open, Predicate<Region> frozen) {
        List<Region> held = open.stream().filter(frozen).toList();
        return state != Rollout.State.RUNNING || held.isEmpty()
                ? of(state)
                : "frozen" + (held.equals(open) ? "" : in(held));
    }

    /** Where a region stands. Nothing is rolled back where the rollout had not begun, unless the region had the version before. */
    public static String phase(Rollout rollout, RegionRollout part) {
        if (part.step() >= 0 && part.keptDespiteAbort(rollout)) {
            return "had it before";
        }
        boolean spared = rollout.state() == Rollout.State.ABORTED || (part.phase() == RegionRollout.Phase.ROLLED_BACK
                && !part.previous().equals(Optional.of(rollout.version())));
        if (part.step() >= 0 || !spared) {
            return of(part.phase());
        }
        return rollout.state().active() || rollout.state().analysed() ? "left out" : "not begun";
    }

    /** A share of traffic. */
    public static String share(int basisPoints) {
        return BasisPoints.percent(basisPoints);
    }

    /** A share of trials; a dash without any. */
    public static String rate(long part, long all) {
        // a few failures or successes in a million must not look like none
        long rare = Math.min(part, all - part);
        int digits = rare > 0 && 10_000.0 * rare < all ? (int) Math.ceil(Math.log10((double) all / rare)) - 1 : 2;
        return all == 0
                ? "–"
                : BigDecimal.valueOf(100.0 * part / all).setScale(digits, RoundingMode.HALF_UP).toPlainString() + " %";
    }

    /** A time, to the second, in UTC. */
    public static String time(Instant at) {
        return TIME.format(at);
    }

    /** A length of time, in one unit or two. */
    public static String duration(Duration length) {
        long seconds = length.toSeconds();
        if (seconds < 120) {
            return seconds + " s";
        }
        return seconds < 7200
                ? seconds / 60 + " min" + rest(length.toSecondsPart(), " s")
                : seconds / 3600 + " h" + rest(length.toMinutesPart(), " min");
    }

    private static String rest(int count, String unit) {
        return count == 0 ? "" : " " + count + unit;
    }

    private static String served(ServingTarget.Actual actual) {
        String stable = version(actual.stable());
        return actual.canary()
                .map(canary -> actual.weightBasisPoints() == BasisPoints.FULL && actual.stable().isPresent()
                        ? canary + " (" + stable + " stays loaded)"
                        : actual.weightBasisPoints() == 0
                                ? stable + " (" + canary + " is loaded, and has no users)"
                                : stable + " and " + canary + " at " + share(actual.weightBasisPoints()))
                .orElse(stable);
    }

    private static String because(String why) {
        return why.isEmpty() ? "" : ": " + why;
    }

    private static String ofRollback(Event.Caused event) {
        return because(Sentences.afterRollback(event.cause()));
    }

    private static String tags(String verb, List<String> keys) {
        return keys.isEmpty()
                ? ""
                : " " + verb + keys.stream().limit(10).collect(Collectors.joining(", "))
                        + (keys.size() > 10 ? ", …" : "");
    }

    private static String description(String text) {
        return text.isEmpty() ? "its description is removed" : "its description is \"" + brief(text) + "\"";
    }

    private static String brief(String text) {
        return text.length() > LONGEST_TEXT ? Texts.beginning(text, LONGEST_TEXT) + "…" : text;
    }

    private static String objections(PolicySet.PolicyVote vote) {
        return vote.objections().stream()
                .map(each -> each.field() + " of " + each.region() + " is " + each.value() + " (" + each.bound() + ")")
                .collect(Collectors.joining("; "));
    }

    private static String version(Optional<VersionId> version) {
        return version.map(VersionId::value).orElse("nothing");
    }

    /** A sentence for each event that has one; a reason that several share stands in the first. A vote's result and a tag's value are no reasons, and a node's activities are unrelated. */
    public static List<String> of(List<Event> events) {
        return sentences(events, Words::of, event -> "");
    }

    private static List<String> sentences(List<Event> events, Function<Event, Optional<String>> sentence,
            Function<Event, String> label) {
        List<String> lines = new ArrayList<>();
        events.stream().filter(event -> !mirrors(event, events)).forEach(event -> sentence.apply(event)
                .map(words -> event instanceof Event.RollbackVoteSettled || event instanceof Event.OfNode
                        || event instanceof Event.TagSet || event instanceof Event.VersionTagged
                                ? words
                                : unsaid(words, lines))
                .ifPresent(words -> lines.add(label.apply(event) + words)));
        return lines;
    }

    /** The share of such a step is one of copies, as the sentence for its target says. */
    private static boolean mirrors(Event event, List<Event> entry) {
        return event instanceof Event.RegionAdvanced step && entry.stream()
                .anyMatch(other -> other instanceof Event.TargetChanged target && target.region().equals(step.region())
                        && target.canary().filter(share -> share.mirrored() && share.rollout().equals(step.rollout()))
                                .isPresent());
    }

    /** The sentences for all events of an entry. Only a region whose traffic changes is rolled back, and an abort does not name the others. */
    public static List<String> ofEntry(List<Event> events) {
        return ofEntry(events, event -> Optional.empty());
    }

    /** @param subject the version with which an event's sentence begins */
    public static List<String> ofEntry(List<Event> events, Function<Event, Optional<VersionRef>> subject) {
        Function<Event, String> label = event -> subject.apply(event)
                .map(own -> own.model() + " " + own.version() + ": ").orElse("");
        boolean abort = events.stream()
                .anyMatch(event -> event instanceof Event.RolloutMoved e && e.state() == Rollout.State.ABORTED);
        Set<String> said = new HashSet<>();
        return sentences(events, event -> {
            if (!(event instanceof Event.RegionRolledBack left)) {
                return of(withoutSpared(event, events));
            }
            boolean moved = events.stream().anyMatch(
                    other -> other instanceof Event.TargetChanged target && target.region().equals(left.region())
                            && subject.apply(left).stream().allMatch(own -> own.model().equals(target.model())))
                    && events.stream().noneMatch(other -> other instanceof Event.ServingStopped stop
                            && stop.regions().contains(left.region()));
            boolean ofOther = subject.apply(left).filter(own -> events.stream()
                    .anyMatch(other -> other instanceof Event.ModelRolledBack back && back.model().equals(own.model())
                            && !back.version().equals(own.version())))
                    .isPresent();
            return ((moved && !ofOther) || left.gradual() || left.watching()
                    ? of(event)
                    : Optional.of(left.region() + " leaves the rollout" + ofRollback(left)))
                    .filter(words -> (moved || !abort) && said.add(label.apply(event) + words));
        }, label);
    }

    /** A rollback without the regions whose users did not have the version. */
    public static Event withoutSpared(Event event, List<Event> entry) {
        return event instanceof Event.ModelRolledBack back
                ? new Event.ModelRolledBack(back.model(), back.version(), affected(back, entry), back.cause(),
                        back.kept())
                : event;
    }

    /** A quarantine names every region that could have returned to the version. */
    public static List<Region> affected(Event.ModelRolledBack back, List<Event> entry) {
        boolean quarantine = entry.stream().anyMatch(event -> event instanceof Event.VersionQuarantined e
                && e.model().equals(back.model()) && e.version().equals(back.version()));
        return back.regions().stream().filter(region -> {
            List<Event.RegionRolledBack> left = entry.stream()
                    .flatMap(event -> event instanceof Event.RegionRolledBack e
                            && e.region().equals(region) ? Stream.of(e) : Stream.empty())
                    .toList();
            return entry.stream().anyMatch(event -> event instanceof Event.TargetChanged e && e.region().equals(region)
                    && e.model().equals(back.model())) || left.stream().anyMatch(Event.RegionRolledBack::watching)
                    || (left.isEmpty() && !quarantine);
        }).toList();
    }

    /** Where a rollback took effect. */
    public static String reach(List<Region> affected) {
        return affected.isEmpty() ? " without a change of traffic" : in(affected);
    }

    private static String in(Optional<GitCommit> commit) {
        return commit.map(found -> ", commit " + found.brief()).orElse("");
    }

    private static String in(List<Region> regions) {
        return regions.isEmpty()
                ? ""
                : regions.stream().map(Region::value).collect(Collectors.joining(", ", " in ", ""));
    }

    private static String unsaid(String words, List<String> before) {
        for (int at = words.indexOf(": "); at >= 0; at = words.indexOf(": ", at + 1)) {
            String reason = words.substring(at);
            boolean afterName = words.indexOf(' ') > at;
            boolean inBrackets = words.lastIndexOf('(', at) > words.lastIndexOf(')', at);
            if (!afterName && !inBrackets && before.stream().anyMatch(line -> line.endsWith(reason))) {
                return words.substring(0, at);
            }
        }
        return words;
    }

    /** A sentence about an event; empty for one that only keeps the books. */
    public static Optional<String> of(Event event) {
        return switch (event) {
            case Event.ModelCreated e -> Optional.of("model " + e.model() + " created");
            case Event.TagSet e -> Optional.of(e.model() + ": " + e.key() + " is " + e.value());
            case Event.VersionRegistered e -> Optional.of(e.model() + " " + e.version() + " registered");
            case Event.VersionReady e -> Optional.of(e.model() + " " + e.version() + " is ready");
            case Event.VersionQuarantined e ->
                Optional.of(e.model() + " " + e.version() + " quarantined" + because(e.why()));
            case Event.VersionCleared e ->
                Optional.of(e.model() + " " + e.version() + " is no longer quarantined" + because(e.why()));
            case Event.AliasMoved e -> Optional.of(e.model() + ": " + e.alias() + " is " + e.version());
            case Event.PolicySetActivated e -> Optional.of("the regions agreed on their policies");
            case Event.CandidateRejected e -> Optional.of("policies not agreed on" + because(e.why()));
            case Event.RolloutRequested e ->
                Optional.of("rollout of " + e.model() + " " + e.version() + " requested by "
                        + People.of(e.requestedBy(), e.requesters())
                        + in(e.commit()) + (e.state() == Rollout.State.AWAITING_APPROVAL ? "; it needs approval" : "")
                        + (e.reason().isBlank() ? "" : "; reason: " + e.reason())
                        + e.despiteQuarantine().map(why -> "; despite its quarantine (" + why + ")").orElse(""));
            case Event.UrgencyRequested e -> Optional.of(People.of(e.urgency().requestedBy(), e.urgency().requesters())
                    + " asks that all users get the version at once" + because(e.urgency().reason()));
            case Event.UrgencyApproved e -> Optional.of(
                    "full promotion approved by " + People.approver(e.approval()) + because(e.approval().comment()));
            case Event.UrgencySettled e -> Optional.of((e.granted()
                    ? "all users get the version at once"
                    : "no full promotion; the rollout keeps its steps") + because(e.why()));
            case Event.RolloutApproved e ->
                Optional.of("approved by " + People.approver(e.approval()) + because(e.approval().comment()));
            case Event.RolloutMoved e -> Optional.of("rollout " + of(e.state())
                    + (e.state() == Rollout.State.ROLLING_BACK || e.state() == Rollout.State.ROLLED_BACK
                            ? ofRollback(e)
                            : because(e.why())));
            case Event.RegionAdvanced e -> Optional.of(e.region() + (e.promoted()
                    ? " promoted"
                    : (e.phase() == RegionRollout.Phase.MONITORING ? ": monitored at " : ": canary at ")
                            + share(e.weightBasisPoints())));
            case Event.StepPassed e -> Optional.of(e.region() + " passed this step"
                    + (e.promotable() ? ", and promotion needs no more evidence" : "") + because(e.basis()));
            case Event.FindingReported e -> Optional.of(e.region() + ", " + e.finding() + because(e.basis()));
            case Event.AnalysisExtended e -> Optional.of(e.region() + " goes on measuring");
            case Event.EvidenceWaived e -> Optional.of(e.region() + " goes on without evidence");
            case Event.RolloutsFrozen e -> Optional.of("rollouts of " + e.freeze().scope() + " are frozen until "
                    + time(e.freeze().until()) + " UTC (freeze " + e.freeze().id() + ")"
                    + because(e.freeze().reason()));
            case Event.RolloutsUnfrozen e -> Optional.of("freeze " + e.freeze() + " is lifted"
                    + (e.models().isEmpty() ? "" : " for " + String.join(", ", e.models())) + because(e.why()));
            case Event.WindowPassed e -> Optional.of(e.region() + " goes on outside its windows" + because(e.why()));
            case Event.PauseLifted e -> Optional.of(e.region() + ": a person ended the pause" + because(e.why()));
            case Event.RegionRolledBack e when e.gradual() -> Optional.of(
                    e.region() + " rolls back, in steps if its policy has a gradual rollback" + because(e.why()));
            case Event.RegionRolledBack e -> Optional.of(e.region() + " rolled back" + ofRollback(e));
            case Event.RegionRecovery e when e.signature().isEmpty() ->
                Optional.of(e.region() + ": not known whether users recovered");
            case Event.RegionRecovery e ->
                Optional.of(e.region() + (e.recovered() ? ": users recovered" : ": users did not recover"));
            case Event.TargetChanged e -> e.canary().filter(CanaryShare::mirrored)
                    .map(c -> e.region() + ": " + c.version() + " gets " + c.share()
                            + " of the requests; users get none of its answers");
            case Event.ActualReported e -> Optional.of(e.region() + " serves " + served(e.actual()));
            case Event.RegionCannotServe e ->
                Optional.of(e.region() + " cannot serve " + e.version() + because(e.why()));
            case Event.RollbackVoteOpened e -> Optional.of("rollback vote opened"
                    + e.opener().map(Region::value).or(e::calledBy).map(" by "::concat).orElse("")
                    + because(e.reason().orElse("")));
            case Event.AlarmRaised e -> Optional.of(Alarm.words(e.model(), e.version(), e.region(), e.basis()));
            case Event.AlarmEnded e -> Optional.of("the " + e.metric().word() + " alarm of " + e.model() + " "
                    + e.version() + " in " + e.region() + " is over, " + switch (e.end()) {
                        case RECOVERED -> "since the version is well again";
                        case REPLACED -> "since the version has lost its users";
                        case ACCEPTED -> "since a person accepts the new normal";
                    } + because(e.why()));
            case Event.VoterExcused e -> Optional.of("the vote goes on without " + e.region());
            case Event.RegionAdded e -> Optional.of("region " + e.region() + " added");
            case Event.RegionRemoved e -> Optional.of("region " + e.region() + " removed " + e.why());
            case Event.AbsenceRequested e -> Optional.of(
                    e.declaration().map(d -> d.by() + " asks to mark " + e.region() + " absent" + because(d.reason()))
                            .orElse("the request to mark " + e.region() + " absent is withdrawn"));
            case Event.RegionAbsent e -> Optional.of(e.region() + " is absent" + because(e.why()));
            case Event.RegionReturned e ->
                Optional.of(e.region() + " is back, and on hold until it is released" + e.conflicts().stream()
                        .map(c -> "; it missed " + c.model() + " " + c.promoted()).collect(Collectors.joining()));
            case Event.RegionHeld e -> Optional.of(e.region() + " is on hold" + because(e.why()));
            case Event.RegionReleased e -> Optional.of(e.region() + " released " + e.why());
            case Event.RegionExcused e -> Optional.empty();
            case Event.AgentsHeard e -> Optional.empty();
            case Event.AgentsChanged e ->
                Optional.of("agents of " + e.region() + ": " + e.why() + "; " + e.leader().orElse("none") + " leads");
            case Event.RegionHeard e -> Optional.empty();
            case Event.LocalRollbackReported e -> Optional.of(e.region()
                    + " reports a rollback from its journal" + (e.conflicts().isEmpty()
                            ? ""
                            : ", in conflict with the promotion in "
                                    + e.conflicts().stream().map(Region::value).collect(Collectors.joining(", ")))
                    + because(e.rollback().why()));
            case Event.VoteCast e -> Optional.of(e.vote().region() + " votes " + of(e.vote().choice())
                    + because(e.vote().basis()));
            // after any other result, the next events give the reason
            case Event.RollbackVoteSettled e when e.result() == RollbackVote.Result.KEEP ->
                Optional.of("rollback vote: keep" + because(e.counts().rule()));
            case Event.RollbackVoteSettled e -> Optional.of("rollback vote: " + of(e.result()));
            case Event.ModelRolledBack e -> Optional.of(e.model() + " " + e.version() + " rolled back"
                    + (e.cause() instanceof Cause.Text ? " by a person" : "")
                    + reach(e.regions()) + e.kept().map(kept -> ", but still served" + in(kept)).orElse("")
                    + because(e.why()));
            case Event.ServingStopped e ->
                Optional.of(e.model() + " is no longer served" + in(e.regions()) + because(e.why()));
            case Event.TokenIssued e -> Optional.of("a token for " + e.token().holder());
            case Event.TokenRevoked e -> Optional.of("a token of " + e.holder() + " revoked");
            case Event.RegionKeysSet e -> Optional.of(e.region() + " signs with a new key");
            case Event.ClusterFormed e -> Optional.of("the cluster was formed");
            case Event.MembershipChanged e ->
                Optional.of("node " + e.node() + ": " + of(e.change()) + because(e.reason()));
            case Event.FeatureLevelRaised e -> Optional.empty();
            case Event.TimePassed e -> Optional.empty();
            case Event.DeliveryNoted e -> Optional.empty();
            case Event.TagDeleted e -> Optional.of(e.model() + ": tag " + e.key() + " removed");
            case Event.ArtifactsVerified e -> Optional.of(e.region() + " has " + e.model() + " " + e.version());
            case Event.ArtifactsForgotten e ->
                Optional.of(e.region() + " no longer holds the files of " + e.model() + " " + e.version());
            case Event.AliasDeleted e -> Optional.of(e.model() + ": alias " + e.alias() + " deleted");
            case Event.SegmentCreated e -> Optional.of("segment " + e.name() + " of " + e.model() + " created for "
                    + e.attribute() + "=" + String.join(",", e.values()));
            case Event.SegmentDeleted e -> Optional.of("segment " + e.name() + " of " + e.model() + " deleted");
            case Event.ModelTitled e -> Optional.of("model " + e.model() + " is called " + e.title());
            case Event.ModelEdited e -> Optional.of("model " + e.model() + " edited"
                    + e.description().map(text -> "; " + description(text)).orElse("")
                    + e.owner().map(owner -> "; its owner is " + owner).orElse(""));
            case Event.ModelRenamed e -> Optional.of("model " + e.model() + " renamed to " + e.to());
            case Event.ModelDeleted e -> Optional.of("model " + e.model() + " deleted" + because(e.reason()));
            case Event.CatalogTidied _ -> Optional.of("rows of a renamed or deleted model tidied");
            case Event.OriginRecorded e -> Optional.empty();
            case Event.VersionDescribed e ->
                Optional.of(e.model() + " " + e.version() + " edited; " + description(e.description()));
            case Event.VersionTagged e -> Optional.of(e.model() + " " + e.version()
                    + tags("has the new tags ", e.tags().stream()
                            .map(tag -> tag.key() + tag.value().map(value -> "=" + brief(value)).orElse("")).toList())
                    + (e.tags().isEmpty() || e.deleted().isEmpty() ? "" : " and")
                    + tags("has lost the tags ", e.deleted()));
            case Event.StageDeclared e -> Optional.of(e.model() + " " + e.version() + " has the declared stage "
                    + e.stage().name().toLowerCase(Locale.ROOT));
            case Event.VersionRenamed e -> Optional.of(e.model() + " " + e.version() + " renamed to " + e.to());
            case Event.VersionDeleted e ->
                Optional.of(e.model() + " " + e.version() + " deleted" + because(e.reason()));
            case Event.WebhookStored e -> Optional.empty();
            case Event.WebhookChanged e ->
                Optional.of("webhook " + e.name() + (e.active() ? " sends to " + e.host() : " is disabled"));
            case Event.WebhookDeleted e -> Optional.of("webhook " + e.name() + " deleted");
            case Event.Backdated e -> Optional.of(e.model() + e.version().map(version -> " " + version).orElse("")
                    + " was created in another registry at " + e.createdAt());
            case Event.OfNode e -> Optional.of(e.activity().words());
            case Event.FeaturesServed e -> Optional.of("feature set " + e.features() + " is served in "
                    + String.join(", ", e.regions().stream().map(Region::value).toList()));
            case Event.FeaturesWithdrawn e -> Optional.of("feature set " + e.features() + " withdrawn in "
                    + String.join(", ", e.regions().stream().map(Region::value).toList())
                    + (e.reason().isBlank() ? "" : ": " + e.reason()));
            case Event.FileStored e -> Optional.of("file " + e.path() + " uploaded");
            case Event.FilesDeleted e ->
                Optional.of((e.files() == 1 ? "a file" : e.files() + " files") + " deleted at " + e.path());
            case Event.RegionPolicyProposed e ->
                Optional.of(e.policy().region() + " proposes its policy" + in(e.commit()));
            case Event.GlobalPolicyProposed e -> Optional.of("a global policy is proposed" + in(e.commit()));
            case Event.PolicyLeftOut e ->
                Optional.of(e.region().map(region -> "the policy of " + region).orElse("the global policy")
                        + " is left out" + because(e.leftOut().why()));
            case Event.CandidateAssembled e -> Optional.of("the regions vote on policy set " + e.policySet());
            case Event.CandidateVoted e ->
                Optional.of(e.vote().region() + (e.vote().accept() ? " accepts" : " objects to") + " policy set "
                        + e.policySet() + because(objections(e.vote())));
            case Event.ReportsAwaited e -> Optional.empty();
            case Event.DeadlinePassed e -> Optional.empty();
        };
    }
}
