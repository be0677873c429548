package io.althing.chaos.promise;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** A region becomes absent by two people within an hour or by a silence of {@code regionLostAfter}, and is released only with a policy. */
final class AbsenceCheck {
    private static final long SHORTEST_SILENCE = 10_000;

    private final BiConsumer<String, String> broken;
    private final Map<Region, Long> heard = new HashMap<>();
    private final Map<Region, Word> firstWords = new HashMap<>();
    private final Set<Region> declared = new HashSet<>();
    private final Map<Sha256, Long> lostAfter = new HashMap<>();
    private Optional<Event.CandidateAssembled> candidate = Optional.empty();
    private Optional<Event.CandidateAssembled> active = Optional.empty();
    private long agreed;

    private record Word(String person, Instant at) {}

    AbsenceCheck(BiConsumer<String, String> broken) {
        this.broken = broken;
    }

    Duration patience() {
        return Duration.ofMillis(Math.max(SHORTEST_SILENCE,
                active.map(set -> lostAfter.get(set.global())).orElse(GlobalPolicy.REGION_LOST_AFTER)));
    }

    void on(Proposal proposal, Instant stamp, Event event) {
        var word = new Word(proposal.actor().onBehalfOf().orElse(proposal.actor().id()), stamp);
        if (proposal.command() instanceof Command.SendHeartbeat heartbeat) {
            heard.put(heartbeat.region(), agreed);
        }
        switch (event) {
            case Event.TimePassed e -> agreed = e.agreedMillis();
            case Event.GlobalPolicyProposed e -> lostAfter.put(e.digest(), e.policy().regionLostAfterMillis());
            case Event.CandidateAssembled e -> candidate = Optional.of(e);
            case Event.PolicySetActivated e -> active = candidate;
            case Event.AbsenceRequested e -> e.declaration().ifPresentOrElse(first -> firstWords.put(e.region(), word),
                    () -> firstWords.remove(e.region()));
            case Event.RegionAbsent e when proposal.command() instanceof Command.GiveUpRegion -> givenUp(e.region());
            case Event.RegionAbsent e -> declared(e.region(), word);
            case Event.RegionReturned e -> returned(e.region(), proposal.actor());
            case Event.RegionRemoved e -> declared.remove(e.region());
            case Event.RegionReleased e -> active.filter(set -> !set.files().containsKey(e.region()))
                    .ifPresent(set -> broken.accept("no-release-without-a-policy",
                            e.region() + " has none in set " + set.policySet()));
            default -> {
            }
        }
    }

    private void givenUp(Region region) {
        long silent = agreed - heard.getOrDefault(region, 0L);
        if (silent < patience().toMillis()) {
            broken.accept("only-a-silent-region-is-given-up", region + " was heard " + silent + " ms ago");
        }
    }

    private void declared(Region region, Word second) {
        declared.add(region);
        Word first = firstWords.remove(region);
        if (first == null || first.person().equals(second.person())
                || first.at().plus(Duration.ofHours(1)).isBefore(second.at())) {
            broken.accept("absence-takes-two-people-within-an-hour",
                    region + " is absent (" + first + ", " + second + ")");
        }
    }

    private void returned(Region region, Actor by) {
        if (declared.remove(region) && !by.has(Actor.Role.ADMIN)) {
            broken.accept("only-an-admin-ends-a-declared-absence", region + " was brought back by " + by.id());
        }
    }
}
