package io.althing.chaos.promise;

import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** What docs/operate/regions.md promises, by the log's events alone. One thread. */
public final class RegionCheck {
    private static final String HELD = "a-region-is-held-until-released";
    private static final String ABSENT = "an-absent-region-counts-nowhere";

    private static final int ALL_USERS = 10_000;

    private final BiConsumer<String, String> broken;
    private final Presence regions = new Presence();
    private final AbsenceCheck absences;
    private final Map<String, Event.TargetChanged> targets = new TreeMap<>();
    private final Map<RollbackVoteId, Set<Region>> undecided = new LinkedHashMap<>();
    private final Map<String, Long> journals = new HashMap<>();
    private final Set<List<Object>> reported = new HashSet<>();
    /** Parts of rollouts that have confirmed their canary for all users: its promotion moves nobody. */
    private final Set<String> switched = new HashSet<>();
    private Optional<Set<Region>> votedOnCandidate = Optional.empty();

    /** @param broken is told the name of each broken promise and what was seen */
    RegionCheck(BiConsumer<String, String> broken) {
        this.broken = broken;
        this.absences = new AbsenceCheck(broken);
    }

    /** Looks at a command that was accepted. */
    void on(Proposal proposal, Instant stamp, List<Event> events) {
        for (Event event : events) {
            regions.on(event);
            absences.on(proposal, stamp, event);
            rollouts(event);
            votes(event);
        }
        if (regions.present.isEmpty()) {
            broken.accept("the-last-region-stays", "no region is left that is not absent");
        }
        targets.values().stream().filter(t -> t.canary().isPresent()).forEach(t -> active(t.region(), "has a canary"));
        undecided.values().forEach(voters -> voters.forEach(region -> present(region, "a rollback vote waits for it")));
        votedOnCandidate.filter(voted -> voted.containsAll(regions.present))
                .ifPresent(voted -> broken.accept(ABSENT, "a candidate stays open though all present regions voted"));
    }

    /** Whether the log has this entry of the region's journal. */
    public boolean reported(Region region, JournalRef entry, RolloutId rollout) {
        return reported.contains(List.of(region, entry, rollout));
    }

    /** How long a rollout waits for a silent region now. */
    public Duration patience() {
        return absences.patience();
    }

    private void rollouts(Event event) {
        switch (event) {
            case Event.RolloutRequested e -> e.scope().forEach(region -> active(region, "joins a rollout"));
            case Event.RegionAdvanced e -> {
                if (!e.promoted() || !switched.remove(Table.key(e.rollout(), e.region()))) {
                    active(e.region(), "takes a step");
                }
            }
            case Event.ActualReported e -> Optional.ofNullable(targets.get(Table.key(e.model(), e.region())))
                    .flatMap(Event.TargetChanged::canary)
                    .filter(share -> share.live() == ALL_USERS && e.actual().weightBasisPoints() == ALL_USERS)
                    .ifPresent(share -> switched.add(Table.key(share.rollout(), e.region())));
            case Event.TargetChanged e -> targets.put(Table.key(e.model(), e.region()), e);
            case Event.LocalRollbackReported e -> journalled(e.region(), e.rollback());
            default -> {
            }
        }
    }

    private void votes(Event event) {
        switch (event) {
            case Event.RollbackVoteOpened e -> {
                undecided.put(e.rollbackVote(), new TreeSet<>(e.voters()));
                e.opener().ifPresent(region -> e.journal()
                        .ifPresent(entry -> inOrder("a-local-act-is-in-the-log-once", region, entry)));
            }
            case Event.VoteCast e -> {
                present(e.vote().region(), "votes on a rollback");
                if (e.vote().choice() != Vote.Choice.ABSTAIN) {
                    awaitedNoMore(e.vote().rollbackVote(), e.vote().region());
                } else {
                    undecided.getOrDefault(e.vote().rollbackVote(), new HashSet<>()).add(e.vote().region());
                }
            }
            case Event.VoterExcused e -> {
                if (!awaitedNoMore(e.rollbackVote(), e.region())) {
                    broken.accept("a-vote-that-was-cast-stands", e.region() + " lost its vote in " + e.rollbackVote());
                }
            }
            case Event.RollbackVoteSettled e -> undecided.remove(e.rollbackVote());
            case Event.CandidateAssembled e -> votedOnCandidate = Optional.of(new HashSet<>());
            case Event.CandidateVoted e -> {
                present(e.vote().region(), "votes on policies");
                votedOnCandidate.ifPresent(voted -> voted.add(e.vote().region()));
            }
            case Event.CandidateRejected e -> votedOnCandidate = Optional.empty();
            case Event.PolicySetActivated e -> votedOnCandidate = Optional.empty();
            default -> {
            }
        }
    }

    private boolean awaitedNoMore(RollbackVoteId vote, Region region) {
        return undecided.getOrDefault(vote, new HashSet<>()).remove(region);
    }

    private void journalled(Region region, LocalRollback rollback) {
        reported.add(List.of(region, rollback.journal(), rollback.rollout()));
        inOrder("local-rollbacks-are-logged-once-and-in-order", region, rollback.journal());
    }

    private void inOrder(String promise, Region region, JournalRef entry) {
        Long before = journals.put(Table.key(promise, region, entry.journal()), entry.sequence());
        if (before != null && before >= entry.sequence()) {
            broken.accept(promise, "entry " + entry.sequence() + " of " + region + " came after " + before);
        }
    }

    private void active(Region region, String what) {
        if (!regions.active.contains(region)) {
            broken.accept(HELD, region + " is on hold or absent, and " + what);
        }
    }

    private void present(Region region, String what) {
        if (!regions.present.contains(region)) {
            broken.accept(ABSENT, region + " is absent, and " + what);
        }
    }
}
