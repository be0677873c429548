package io.althing.history;

import io.althing.page.Words;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * That a rollout's version was rolled back: where, by whom and why, and what users got of it there.
 *
 * @param at when the first region was to leave it
 * @param decisions the entries that took it from regions, oldest first
 * @param parts of the regions that left it
 * @param votes of the rollout's latest rollback vote
 */
public record RollbackReport(Rollout rollout, Instant at, List<Region> regions, List<LogEntry> decisions,
        List<Postmortem.Part> parts, Optional<Postmortem.Exposure> exposure, List<Vote> votes) {
    public RollbackReport {
        regions = List.copyOf(regions);
        decisions = List.copyOf(decisions);
        parts = List.copyOf(parts);
        votes = List.copyOf(votes);
    }

    /**
     * Empty unless an analysis, a vote, an alarm or a person took the version from a region. An abort or a stop is no rollback.
     *
     * @param periods those that the rollout brought
     */
    static Optional<RollbackReport> of(RolloutRows rows, List<LogEntry> story, List<Postmortem.Part> parts,
            List<Period> periods, Instant now) {
        List<LogEntry> decisions = story.stream().filter(entry -> left(rows, entry).findAny().isPresent()).toList();
        List<Region> regions = decisions.stream().flatMap(entry -> left(rows, entry)).distinct().sorted().toList();
        return decisions.stream().findFirst().map(first -> new RollbackReport(rows.rollout(), first.time(), regions,
                decisions, parts.stream().filter(part -> regions.contains(part.region())).toList(),
                Postmortem.Exposure.of(periods.stream().filter(period -> regions.contains(period.region())).toList(),
                        now),
                rows.votes()));
    }

    /** The regions from which the entry's rollback takes the version. */
    private static Stream<Region> left(RolloutRows rows, LogEntry entry) {
        Rollout rollout = rows.rollout();
        Stream<Region> ordered = orders(rollout, entry).flatMap(back -> Words.affected(back, entry.events()).stream());
        if (harm(entry).findAny().isEmpty() && Story.rollbackVotes(entry).findAny().isEmpty()) {
            return ordered;
        }
        return Stream.concat(
                entry.events(Event.TargetChanged.class).filter(target -> !Periods.names(target, rollout.version()))
                        .map(Event.TargetChanged::region),
                entry.events(Event.RegionRolledBack.class).filter(Event.RegionRolledBack::gradual)
                        .map(Event.RegionRolledBack::region));
    }

    private static Stream<Event.ModelRolledBack> orders(Rollout rollout, LogEntry entry) {
        return entry.events(Event.ModelRolledBack.class).filter(back -> back.version().equals(rollout.version()));
    }

    /** What regions say against the version in the entry. */
    private static Stream<String> harm(LogEntry entry) {
        return entry.events().stream().flatMap(event -> switch (event) {
            case Event.VoteCast(_, Vote vote) when vote.choice() == Vote.Choice.ROLLBACK ->
                Stream.of(vote.region() + " found: " + vote.basis());
            case Event.LocalRollbackReported e -> Stream.of(e.region() + " found: " + e.rollback().why());
            default -> Stream.empty();
        });
    }

    /** Whether no region that left the version still serves it, so that the report is final. */
    public boolean over() {
        return exposure.stream().allMatch(time -> time.to().isPresent());
    }

    /** For the API, the command line and the console; without the last full stop. */
    public String words() {
        return Stream.of(
                Stream.of(rollout.model() + " " + rollout.version() + " was rolled back by "
                        + decisions.stream().flatMap(this::deciders).distinct().collect(Collectors.joining(" and "))
                        + " in " + Sentences.names(regions)),
                Stream.of(users()), decisions.stream().flatMap(this::reasons).limit(1), voters().stream())
                .flatMap(each -> each).collect(Collectors.joining(". "));
    }

    private Stream<String> deciders(LogEntry entry) {
        if (orders(rollout, entry).findAny().isPresent()) {
            return Stream.of(entry.who());
        }
        boolean voted = decisions.stream().flatMap(Story::rollbackVotes).findAny().isPresent();
        return Stream.of(voted ? "the regions' vote" : "the region's own analysis");
    }

    private Stream<String> reasons(LogEntry entry) {
        return Stream.concat(
                orders(rollout, entry).filter(back -> !back.why().isBlank()).map(back -> "Reason: " + back.why()),
                harm(entry));
    }

    private Optional<String> voters() {
        return Optional.of(Stream.of(Vote.Choice.values()).flatMap(choice -> {
            List<Region> alike = votes.stream().filter(vote -> vote.choice() == choice).map(Vote::region).toList();
            return Stream.of(Sentences.names(alike) + switch (choice) {
                case ROLLBACK -> " voted for the rollback";
                case KEEP -> " voted against it";
                case ABSTAIN -> " abstained";
            }).filter(_ -> !alike.isEmpty());
        }).collect(Collectors.joining("; "))).filter(words -> !words.isEmpty());
    }

    /** Regions count users only while they compare the version, and report them with a passed step, a vote or their recovery. */
    private String users() {
        long users = parts.stream().mapToLong(Postmortem.Part::users).sum();
        String counted = String.format(Locale.ROOT, users == 1 ? "%,d user" : "%,d users", users);
        if (exposure.isEmpty()) {
            return (users > 0 ? "At least " + counted : "No region confirmed that users") + " got " + rollout.version();
        }
        Postmortem.Exposure time = exposure.get();
        String got = (over() ? " got " : " have had ") + rollout.version() + " for "
                + Words.duration(Duration.ofSeconds(time.seconds())) + ", at up to "
                + Words.share(time.highestWeightBasisPoints()) + " of a region's traffic";
        if (users == 0) {
            return "Users" + got + "; no region has reported how many";
        }
        return "At least " + counted + got
                + (time.highestWeightBasisPoints() == BasisPoints.FULL ? "; only the canary's users are counted" : "");
    }
}
