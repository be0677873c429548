package io.althing.history;

import io.althing.page.People;
import io.althing.page.Words;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is known of a rollout: what was rolled out, how it ended and who decided that, what users got, on what evidence, and what the policies could
 * do better.
 *
 * @param ended whether the rollout has ended; if not, this is what is known so far
 * @param rollback the {@link RollbackReport} in words; empty if the version was not rolled back
 * @param summary in sentences
 * @param decidedBy who or what decided how it ended
 * @param exposure what users got of the version; empty if no region served it
 * @param difference in what the version differs from the one before
 */
public record Postmortem(Rollout rollout, boolean ended, Optional<String> rollback, List<String> summary,
        Optional<String> decidedBy,
        Optional<Exposure> exposure, List<Part> regions, Optional<Difference> difference, List<Suggestion> suggestions,
        List<Happened> timeline) {
    public Postmortem {
        summary = List.copyOf(summary);
        regions = List.copyOf(regions);
        suggestions = List.copyOf(suggestions);
        timeline = List.copyOf(timeline);
    }

    /**
     * That users got the version.
     *
     * @param to when the last region served it no more; empty if one still does
     * @param seconds from the first user's to the last one's, or until now
     * @param highestWeightBasisPoints the highest share of a region's users
     */
    public record Exposure(Instant from, Optional<Instant> to, long seconds, int highestWeightBasisPoints) {
        /** Over the periods in which regions served the version; empty if there are none. */
        static Optional<Exposure> of(List<Period> periods, Instant now) {
            return periods.stream().map(Period::from).min(Comparator.naturalOrder()).map(from -> {
                Optional<Instant> to = periods.stream().allMatch(period -> period.to().isPresent())
                        ? periods.stream().flatMap(period -> period.to().stream()).max(Comparator.naturalOrder())
                        : Optional.empty();
                return new Exposure(from, to, Duration.between(from, to.orElse(now)).toSeconds(),
                        periods.stream().mapToInt(Period::highestWeightBasisPoints).max().orElse(0));
            });
        }
    }

    /**
     * The rollout in one region.
     *
     * @param outcome where it came to there, and {@code why}
     * @param users how many at least got the version
     * @param metrics the figures that the region reported last, in a step it passed or in its vote
     * @param vote what it said in the latest rollback vote
     */
    public record Part(Region region, String outcome, String why, Optional<Exposure> exposure, long users,
            List<Metric> metrics,
            Optional<Voted> vote) {
        public Part {
            metrics = List.copyOf(metrics);
        }

        /** The vote in words, without a basis that {@code why} gives already. */
        public String voted() {
            return vote.map(said -> Words.of(said.choice()) + (why.contains(said.basis()) ? "" : ": " + said.basis()))
                    .orElse("–");
        }

        /** The metrics that count failed users. */
        public List<Metric> rates() {
            return metrics.stream().filter(metric -> metric.kind() == MetricRule.Kind.RATE).toList();
        }
    }

    /** Users of both versions, and how many of them each failed by a rate; means and quantiles count no such users. */
    public record Metric(String name, MetricRule.Kind kind, RegionEvidence.ArmCounts canary,
            RegionEvidence.ArmCounts stable) {}

    /** What a region voted, and by what. */
    public record Voted(Vote.Choice choice, String basis) {}

    /**
     * @param story the entries that tell of the rollout, oldest first
     * @param served periods of the model since the request, newest first
     * @param failures the entries before it that name its version and quarantine any
     */
    static Postmortem of(RolloutRows rows, List<LogEntry> story, List<Period> served, List<LogEntry> failures,
            Instant now) {
        Rollout rollout = rows.rollout();
        List<Period> periods = brought(rows, served);
        Optional<Exposure> exposure = Exposure.of(periods, now);
        boolean ended = rollout.ended(rows.parts());
        List<Part> parts = rows.parts().stream().map(part -> part(rows, part, story, periods, now)).toList();
        List<RollbackVoteId> own = story.stream().flatMap(entry -> entry.events(Event.RollbackVoteOpened.class))
                .map(Event.RollbackVoteOpened::rollbackVote).toList();
        List<String> summary = Stream.of(course(rollout, ended, story), users(rows, ended, story, exposure, parts),
                parts.stream().flatMap(part -> bandit(rows, part).stream()), returned(rows, served, now).stream(),
                story.stream().flatMap(entry -> takenBack(rollout, entry, own, served))).flatMap(each -> each).toList();
        return new Postmortem(rollout, ended, rollback(rows, story, served, now).map(RollbackReport::words), summary,
                decision(story).map(Postmortem::decider), exposure, parts, rows.difference(),
                Suggestions.of(rows, story, failures), story.stream().map(Happened::of).toList());
    }

    /** With the arguments of {@link #of}. */
    static Optional<RollbackReport> rollback(RolloutRows rows, List<LogEntry> story, List<Period> served, Instant now) {
        List<Period> periods = brought(rows, served);
        return RollbackReport.of(rows, story,
                rows.parts().stream().map(part -> part(rows, part, story, periods, now)).toList(), periods, now);
    }

    private static List<Period> brought(RolloutRows rows, List<Period> served) {
        return served.stream().filter(period -> period.rollout().equals(Optional.of(rows.rollout().id()))
                && !rows.hadBefore().contains(period.region())).toList();
    }

    private static Stream<String> course(Rollout rollout, boolean ended, List<LogEntry> story) {
        String what = People.requester(rollout) + " requested the rollout of " + rollout.model() + " "
                + rollout.version()
                + " to " + String.join(", ", rollout.scope().stream().map(Region::value).toList()) + " at "
                + Words.time(rollout.requestedAt()) + " UTC" + because(rollout.reason());
        String end = ended
                ? "The rollout ended"
                        + last(story, rollout.state()).map(at -> " at " + Words.time(at) + " UTC").orElse("")
                        + " as " + rollout.state() + because(rollout.why())
                : "The rollout has not ended: it is " + rollout.state() + because(rollout.why())
                        + ". This is what is known so far";
        return Stream.of(what, end);
    }

    private static Stream<String> users(RolloutRows rows, boolean ended, List<LogEntry> story,
            Optional<Exposure> exposure, List<Part> parts) {
        Rollout rollout = rows.rollout();
        List<Region> unconfirmed = parts.stream().filter(part -> unconfirmed(rows, story, part)).map(Part::region)
                .toList();
        String users = exposure.map(e -> "Users " + (e.to().isPresent() ? "had " : "have had ") + rollout.version()
                + " for " + Words.duration(Duration.ofSeconds(e.seconds())) + ", at most "
                + Words.share(e.highestWeightBasisPoints()) + " of a region's users")
                .orElse((unconfirmed.isEmpty()
                        ? "No user " + (ended ? "got " : "has got ")
                        : "No region confirmed that users got ") + rollout.version())
                + (rows.hadBefore().isEmpty()
                        ? ""
                        : ", apart from those" + in(rows.hadBefore()) + ", who had it before this rollout");
        return unconfirmed.isEmpty()
                ? Stream.of(users)
                : Stream.of(users, "The evidence" + in(unconfirmed) + " counts users of " + rollout.version()
                        + "; no step was confirmed there, so their time and share are not known");
    }

    /** Whether the region was to give users the version and counted some, but never reported that it serves it. */
    private static boolean unconfirmed(RolloutRows rows, List<LogEntry> story, Part part) {
        return part.exposure().isEmpty() && !rows.hadBefore().contains(part.region())
                && part.metrics().stream().anyMatch(metric -> metric.canary().trials() > 0)
                && story.stream().flatMap(entry -> entry.events(Event.TargetChanged.class))
                        .filter(target -> target.region().equals(part.region()))
                        .flatMap(target -> target.canary().stream())
                        .anyMatch(share -> share.rollout().equals(rows.rollout().id()) && share.live() > 0);
    }

    private static Optional<String> bandit(RolloutRows rows, Part part) {
        return rows.bandit(part.region()).filter(step -> part.exposure().isPresent())
                .map(step -> "In " + part.region() + " a bandit chose the share, between " + Words.share(step.least())
                        + " and " + Words.share(step.basisPoints()) + "; the log has only the one that it began with");
    }

    /** What the entry did to the version, unless the rollout's own end says that. */
    private static Stream<String> takenBack(Rollout rollout, LogEntry entry, List<RollbackVoteId> ownVotes,
            List<Period> served) {
        String at = " at " + Words.time(entry.time()) + " UTC";
        List<Event.TargetChanged> targets = entry.events(Event.TargetChanged.class).toList();
        Stream<String> rolled = entry.events(Event.ModelRolledBack.class)
                .map(e -> entry.who() + " rolled " + e.version() + " back" + at
                        + Words.reach(Words.affected(e, entry.events()))
                        + e.kept().or(() -> kept(entry, e, served)).map(kept -> ", but it was still served" + in(kept))
                                .orElse("")
                        + because(e.why()));
        Stream<String> stopped = entry.events(Event.ServingStopped.class)
                .map(e -> entry.who() + " stopped " + e.model() + at + in(e.regions()) + because(e.why()));
        Stream<String> voted = Story.rollbackVotes(entry).filter(vote -> !ownVotes.contains(vote))
                .map(vote -> "The vote of a later rollout rolled " + rollout.version() + " back" + at
                        + in(targets.stream().map(Event.TargetChanged::region).distinct().sorted().toList())
                        + because(targets.getFirst().why()));
        Stream<String> failed = entry.events(Event.VersionQuarantined.class)
                .filter(e -> entry.events(Event.RolloutMoved.class).findAny().isEmpty())
                .map(e -> e.version() + " was quarantined" + at + because(e.why()));
        List<String> decided = Stream.of(rolled, stopped, voted).flatMap(each -> each).toList();
        return decided.isEmpty() ? failed : decided.stream();
    }

    /** In entries of earlier releases, a rollback in all regions, which is one with a quarantine, does not name those without a way back. */
    private static Optional<List<Region>> kept(LogEntry entry, Event.ModelRolledBack back, List<Period> served) {
        boolean everywhere = entry.events(Event.VersionQuarantined.class)
                .anyMatch(failed -> failed.version().equals(back.version()));
        return Optional.of(served.stream()
                .filter(period -> period.version().equals(back.version()) && period.auditIndex() < entry.auditIndex()
                        && period.to().map(entry.time()::isBefore).orElse(true))
                .map(Period::region).filter(region -> !back.regions().contains(region)).distinct().sorted().toList())
                .filter(regions -> everywhere && !regions.isEmpty());
    }

    /** That regions which had the version from the rollout went back to it later, and for how long any of them served it again. */
    private static Optional<String> returned(RolloutRows rows, List<Period> served, Instant now) {
        Rollout rollout = rows.rollout();
        Set<Region> reached = new HashSet<>();
        List<Period> again = new ArrayList<>();
        for (Period period : served.reversed()) {
            if (period.rollout().equals(Optional.of(rollout.id())) && !rows.hadBefore().contains(period.region())) {
                reached.add(period.region());
            } else if (period.version().equals(rollout.version()) && period.rollout().isPresent()) {
                reached.remove(period.region());
            } else if (period.version().equals(rollout.version()) && reached.contains(period.region())) {
                again.add(period);
            }
        }
        return again.stream().findFirst().map(first -> "From " + Words.time(first.from()) + " UTC on, users"
                + in(again.stream().map(Period::region).distinct().sorted().toList())
                + (again.stream().allMatch(period -> period.to().isPresent()) ? " had " : " have had ")
                + rollout.version() + " again, as the way back from another version, for "
                + Words.duration(covered(again, now)));
    }

    /** @param periods oldest first */
    private static Duration covered(List<Period> periods, Instant now) {
        Duration sum = Duration.ZERO;
        Instant counted = Instant.MIN;
        for (Period period : periods) {
            Instant from = period.from().isAfter(counted) ? period.from() : counted;
            Instant to = period.to().orElse(now);
            if (to.isAfter(from)) {
                sum = sum.plus(Duration.between(from, to));
                counted = to;
            }
        }
        return sum;
    }

    private static String in(List<Region> regions) {
        return regions.isEmpty() ? "" : " in " + String.join(", ", regions.stream().map(Region::value).toList());
    }

    private static String because(String why) {
        return why.isEmpty() ? "" : ": " + why;
    }

    private static Optional<Instant> last(List<LogEntry> story, Rollout.State state) {
        return story.stream().filter(entry -> entry.events(Event.RolloutMoved.class)
                .anyMatch(moved -> moved.state() == state)).map(LogEntry::time).reduce((before, last) -> last);
    }

    /** The entry after which the version neither went further nor was judged any more. */
    private static Optional<LogEntry> decision(List<LogEntry> story) {
        return story.stream().filter(entry -> entry.events(Event.RolloutMoved.class)
                .anyMatch(moved -> !moved.state().active() && !moved.state().analysed())).findFirst();
    }

    private static String decider(LogEntry entry) {
        return entry.events(Event.RollbackVoteSettled.class)
                .filter(settled -> settled.result() == RollbackVote.Result.ROLLBACK).findFirst()
                .map(settled -> "the regions' rollback vote (" + settled.counts().rule() + ")")
                .orElseGet(() -> entry.entry().actor().kind() == Actor.Kind.AGENT
                        ? "the regions' reports, the last from " + entry.who()
                        : entry.who());
    }

    private static Part part(RolloutRows rows, RegionRollout part, List<LogEntry> story, List<Period> periods,
            Instant now) {
        Region region = part.region();
        List<Metric> metrics = story.stream().flatMap(entry -> entry.events().stream())
                .flatMap(event -> evidence(event, region)).filter(evidence -> !evidence.metrics().isEmpty())
                .reduce((before, last) -> last).stream().flatMap(evidence -> evidence.metrics().stream())
                .map(metric -> new Metric(metric.name(), metric.kind(), metric.canary(), metric.stable())).toList();
        String why = part.phase() != RegionRollout.Phase.WAITING && part.cause() instanceof Cause.Waiting
                ? ""
                : part.why();
        boolean lingers = part.phase() == RegionRollout.Phase.ROLLED_BACK
                && periods.stream().anyMatch(period -> period.region().equals(region) && period.to().isEmpty());
        return new Part(region, Words.phase(rows.rollout(), part),
                why + (lingers ? "; by its last report it still serves " + rows.rollout().version() : ""),
                Exposure.of(periods.stream().filter(period -> period.region().equals(region)).toList(), now),
                reached(region, story), metrics,
                rows.votes().stream().filter(vote -> vote.region().equals(region)).findFirst()
                        .map(vote -> new Voted(vote.choice(), vote.basis())));
    }

    /** The evidence also counts users whose requests were only copied to the version. */
    private static long reached(Region region, List<LogEntry> story) {
        long counted = 0;
        long copied = 0;
        boolean copies = false;
        for (Event event : story.stream().flatMap(entry -> entry.events().stream()).toList()) {
            if (event instanceof Event.TargetChanged target && target.region().equals(region)) {
                copies = target.canary().map(CanaryShare::mirrored).orElse(copies);
            }
            counted = evidence(event, region).flatMap(evidence -> evidence.metrics().stream())
                    .mapToLong(metric -> metric.canary().trials()).reduce(counted, Math::max);
            if (event instanceof Event.RegionRecovery report && report.region().equals(region)) {
                counted = Math.max(counted, report.canaryUsers().orElse(0L));
            }
            copied = copies ? counted : copied;
        }
        return counted - copied;
    }

    private static Stream<RegionEvidence> evidence(Event event, Region region) {
        return switch (event) {
            case Event.StepPassed e when e.region().equals(region) -> Stream.of(e.evidence());
            case Event.VoteCast e when e.vote().region().equals(region) -> Stream.of(e.vote().evidence());
            default -> Stream.empty();
        };
    }
}
