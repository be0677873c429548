package io.althing.history;

import io.althing.page.Words;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which entries tell of a rollout. */
final class Story {
    private Story() {}

    /**
     * The entries that name the rollout, regions' reports on the targets it set, and what people and votes did to its version afterwards. Once
     * somebody has requested that version again, only rollbacks in regions that still have it from this rollout belong here.
     *
     * @param named the entries that name the rollout
     * @param later the entries since the request in which regions' targets or reports concern the version, or it was requested or rolled back
     */
    static List<LogEntry> of(Rollout rollout, List<LogEntry> named, List<LogEntry> later) {
        var story = new TreeMap<Long, LogEntry>();
        Set<Long> targets = new HashSet<>();
        Map<Long, List<Region>> foreign = new HashMap<>();
        for (LogEntry entry : named) {
            story.put(entry.auditIndex(), entry);
            targets.add(entry.entry().at().index());
            foreign.put(entry.entry().at().index(), endedElsewhere(rollout, entry));
        }
        Map<Region, Boolean> has = new HashMap<>();
        Set<RollbackVoteId> votes = new HashSet<>();
        boolean again = false;
        for (LogEntry entry : later) {
            again |= requestsAgain(entry, rollout);
            List<Event.ModelRolledBack> backs = entry.events(Event.ModelRolledBack.class)
                    .filter(e -> e.model().equals(rollout.model()) && e.version().equals(rollout.version())).toList();
            boolean back = again
                    ? backs.stream()
                            .flatMap(e -> Stream.concat(e.regions().stream(), e.kept().orElse(List.of()).stream()))
                            .anyMatch(region -> has.getOrDefault(region, false))
                    : !backs.isEmpty();
            if (follow(has, entry, rollout)) {
                List<RollbackVoteId> voted = rollbackVotes(entry).toList();
                votes.addAll(voted);
                back |= !voted.isEmpty() || entry.events(Event.ServingStopped.class).findAny().isPresent();
            }
            if (back) {
                targets.add(entry.entry().at().index());
            }
            if (back || entry.events(Event.ActualReported.class).anyMatch(
                    e -> e.model().equals(rollout.model()) && targets.contains(e.actual().index())
                            && !foreign.getOrDefault(e.actual().index(), List.of()).contains(e.region()))) {
                story.put(entry.auditIndex(), entry);
            }
        }
        return own(rollout, List.copyOf(story.values()), votes);
    }

    /** The regions outside the rollout in which its beginning has ended the monitoring of the one before. */
    private static List<Region> endedElsewhere(Rollout rollout, LogEntry entry) {
        boolean ended = entry.events(Event.RolloutMoved.class)
                .anyMatch(e -> !e.rollout().equals(rollout.id())
                        && (e.state() == Rollout.State.SUCCEEDED || e.state() == Rollout.State.SUCCEEDED_PARTLY));
        return entry.events(Event.TargetChanged.class).map(Event.TargetChanged::region)
                .filter(region -> ended && !rollout.scope().contains(region)).toList();
    }

    /** The votes that end with a rollback in this entry. */
    static Stream<RollbackVoteId> rollbackVotes(LogEntry entry) {
        return entry.events(Event.RollbackVoteSettled.class).filter(e -> e.result() == RollbackVote.Result.ROLLBACK)
                .map(Event.RollbackVoteSettled::rollbackVote);
    }

    /**
     * Tells whether the entry takes the version from a region that has it from the rollout.
     *
     * @param has kept up: whether each region that got the version from the rollout, and from no other since, has it now
     */
    private static boolean follow(Map<Region, Boolean> has, LogEntry entry, Rollout rollout) {
        boolean taken = false;
        for (Event.TargetChanged target : entry.events(Event.TargetChanged.class)
                .filter(e -> e.model().equals(rollout.model())).toList()) {
            Region region = target.region();
            List<RolloutId> steps = entry.events(Event.RegionAdvanced.class).filter(e -> e.region().equals(region))
                    .map(Event.RegionAdvanced::rollout).toList();
            if (!Periods.names(target, rollout.version())) {
                taken |= Boolean.TRUE.equals(has.replace(region, false));
            } else if (steps.contains(rollout.id())) {
                has.put(region, true);
            } else if (steps.isEmpty()) {
                has.replace(region, true);
            } else {
                has.remove(region, false);
            }
        }
        return taken;
    }

    /**
     * The entries without what they say of other rollouts: one that begins may end the one before, and a region leaves many at once.
     *
     * @param later votes of other rollouts whose results are told, too
     */
    private static List<LogEntry> own(Rollout rollout, List<LogEntry> entries, Set<RollbackVoteId> later) {
        Set<RollbackVoteId> votes = Stream.concat(rollout.rollbackVote().stream(), entries.stream()
                .flatMap(entry -> entry.events(Event.RollbackVoteOpened.class))
                .filter(opened -> opened.rollout().equals(rollout.id())).map(Event.RollbackVoteOpened::rollbackVote))
                .collect(Collectors.toSet());
        return entries.stream().map(entry -> withoutSpared(rollout, entry).only(event -> switch (event) {
            case Event.RollbackVoteSettled e -> votes.contains(e.rollbackVote()) || later.contains(e.rollbackVote());
            case Event.TargetChanged e -> e.model().equals(rollout.model());
            case Event.ModelRolledBack e -> e.model().equals(rollout.model());
            case Event.ServingStopped e -> e.model().equals(rollout.model());
            case Event.VersionQuarantined e ->
                e.model().equals(rollout.model()) && e.version().equals(rollout.version());
            case Event.VersionCleared e -> e.model().equals(rollout.model()) && e.version().equals(rollout.version());
            default -> rollout(event).map(rollout.id()::equals).orElse(true);
        })).toList();
    }

    /** Whom the rollback of another version spared shows only beside that version's quarantine, which is no part of this story. */
    private static LogEntry withoutSpared(Rollout rollout, LogEntry entry) {
        return entry.with(entry.events().stream()
                .map(event -> event instanceof Event.ModelRolledBack back && !back.version().equals(rollout.version())
                        ? Words.withoutSpared(event, entry.events())
                        : event)
                .toList());
    }

    private static Optional<RolloutId> rollout(Event event) {
        return switch (event) {
            case Event.RolloutRequested e -> Optional.of(e.rollout());
            case Event.RolloutApproved e -> Optional.of(e.rollout());
            case Event.UrgencyRequested e -> Optional.of(e.rollout());
            case Event.UrgencyApproved e -> Optional.of(e.rollout());
            case Event.UrgencySettled e -> Optional.of(e.rollout());
            case Event.RolloutMoved e -> Optional.of(e.rollout());
            case Event.RegionAdvanced e -> Optional.of(e.rollout());
            case Event.WindowPassed e -> Optional.of(e.rollout());
            case Event.RegionRolledBack e -> Optional.of(e.rollout());
            case Event.RegionRecovery e -> Optional.of(e.rollout());
            case Event.RollbackVoteOpened e -> Optional.of(e.rollout());
            case Event.VoteCast e -> Optional.of(e.rollout());
            case Event.VoterExcused e -> Optional.of(e.rollout());
            default -> Optional.empty();
        };
    }

    private static boolean requestsAgain(LogEntry entry, Rollout rollout) {
        return entry.events(Event.RolloutRequested.class).anyMatch(e -> e.model().equals(rollout.model())
                && e.version().equals(rollout.version()) && !e.rollout().equals(rollout.id()));
    }
}
