package io.althing.history;

import io.althing.registry.Event;
import io.althing.registry.RollbackVoteId;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which entries tell of a rollout. */
public final class Story {
    private Story() {}

    /**
     * The entries that name the rollout, regions' reports on the targets it set, and what people did to its version afterwards, until
     * somebody requests that version again.
     *
     * @param named the entries that name the rollout
     * @param later the model's entries since the request in which targets changed or were reported, or rollouts were requested
     */
    static List<LogEntry> of(Rollout rollout, List<LogEntry> named, List<LogEntry> later) {
        var story = new TreeMap<Long, LogEntry>();
        Set<Long> targets = new HashSet<>();
        for (LogEntry entry : named) {
            story.put(entry.auditIndex(), entry);
            targets.add(entry.entry().at().index());
        }
        for (LogEntry entry : later) {
            if (requestsAgain(entry, rollout)) {
                break;
            }
            boolean back = entry.events(Event.ModelRolledBack.class).anyMatch(
                    e -> e.model().equals(rollout.model()) && e.version().equals(rollout.version()));
            if (back) {
                targets.add(entry.entry().at().index());
            }
            if (back || entry.events(Event.ActualReported.class).anyMatch(
                    e -> e.model().equals(rollout.model()) && targets.contains(e.actual().index()))) {
                story.put(entry.auditIndex(), entry);
            }
        }
        return own(rollout, List.copyOf(story.values()));
    }

    /** The entries without what they say of other rollouts: one that begins may end the one before, and a region leaves many at once. */
    public static List<LogEntry> own(Rollout rollout, List<LogEntry> entries) {
        Set<RollbackVoteId> votes = Stream.concat(rollout.rollbackVote().stream(), entries.stream()
                .flatMap(entry -> entry.events(Event.RollbackVoteOpened.class))
                .filter(opened -> opened.rollout().equals(rollout.id())).map(Event.RollbackVoteOpened::rollbackVote))
                .collect(Collectors.toSet());
        return entries.stream().map(entry -> entry.only(event -> switch (event) {
            case Event.RollbackVoteSettled e -> votes.contains(e.rollbackVote());
            case Event.TargetChanged e -> e.model().equals(rollout.model());
            case Event.VersionQuarantined e ->
                e.model().equals(rollout.model()) && e.version().equals(rollout.version());
            case Event.VersionCleared e -> e.model().equals(rollout.model()) && e.version().equals(rollout.version());
            default -> rollout(event).map(rollout.id()::equals).orElse(true);
        })).toList();
    }

    private static Optional<RolloutId> rollout(Event event) {
        return switch (event) {
            case Event.RolloutRequested e -> Optional.of(e.rollout());
            case Event.RolloutApproved e -> Optional.of(e.rollout());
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
