package io.althing.chaos.sim.promise;

import io.althing.registry.Command;
import io.althing.registry.Event;
import io.althing.registry.GlobalPolicy;
import io.althing.registry.PolicySet;
import io.althing.registry.Region;
import io.althing.registry.RegionPolicy;
import io.althing.registry.Sha256;
import io.althing.registry.Signature;
import io.althing.registry.SignedStatement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Policies become active by the agreed quorum, each region speaks once, and only a region's own key speaks for it. */
final class PolicyCheck {
    private static final String AGREED = "policies-are-agreed";

    private final Breaches breaches;
    private final Set<String> genuine = new HashSet<>();
    private final Map<Sha256, RegionPolicy> files = new HashMap<>();
    private final Map<Sha256, GlobalPolicy> globals = new HashMap<>();
    private final Map<Long, Event.CandidateAssembled> policySets = new HashMap<>();
    private final Map<Region, Boolean> votes = new HashMap<>();
    private final Presence presence = new Presence();
    private long active;

    PolicyCheck(Breaches breaches) {
        this.breaches = breaches;
    }

    /** A region's own agent made this signature. */
    void signed(Signature signature) {
        genuine.add(signature.value());
    }

    long active() {
        return active;
    }

    Optional<RegionPolicy> policy(long policySet, Region region) {
        return Optional.ofNullable(policySets.get(policySet)).map(e -> e.files().get(region)).map(files::get);
    }

    Optional<GlobalPolicy> global(long policySet) {
        return Optional.ofNullable(policySets.get(policySet)).map(e -> globals.get(e.global()));
    }

    void on(Happened happened) {
        if (happened.events().isEmpty()) {
            return;
        }
        SignedStatement.signature(happened.command())
                .ifPresent(signature -> breaches.unless(genuine.contains(signature.value()),
                        "only-a-region-speaks-for-itself", happened + " was not signed by its region"));
        spokenFor(happened.command()).ifPresent(region -> breaches.unless(
                happened.proposal().actor().region().equals(Optional.of(region)), "only-a-region-speaks-for-itself",
                happened + " of " + happened.proposal().actor().id() + " is the business of " + region));
        for (Event event : happened.events()) {
            one(happened, event);
        }
    }

    private void one(Happened happened, Event event) {
        presence.on(event);
        if (event instanceof Event.RegionPolicyProposed e) {
            files.put(e.digest(), e.policy());
        } else if (event instanceof Event.GlobalPolicyProposed e) {
            globals.put(e.digest(), e.policy());
        } else if (event instanceof Event.CandidateAssembled e) {
            breaches.unless(e.policySet() == active + 1, AGREED, "candidate " + e.policySet() + " after " + active);
            policySets.put(e.policySet(), e);
            votes.clear();
        } else if (event instanceof Event.CandidateVoted e) {
            PolicySet.PolicyVote vote = e.vote();
            breaches.unless(votes.put(vote.region(), vote.accept()) == null, AGREED,
                    vote.region() + " voted twice on candidate " + e.policySet());
        } else if (event instanceof Event.PolicySetActivated e) {
            committed(happened, e);
        }
    }

    private void committed(Happened happened, Event.PolicySetActivated event) {
        int regions = presence.present.size();
        long yes = presence.present.stream().filter(region -> votes.getOrDefault(region, false)).count();
        GlobalPolicy.QuorumRule rule = global(active).map(GlobalPolicy::policyQuorum)
                .orElse(GlobalPolicy.QuorumRule.ALL);
        int needed = switch (rule) {
            case ALL -> regions;
            case MAJORITY -> regions / 2 + 1;
            case ANY -> 1;
        };
        breaches.unless(yes >= needed, AGREED,
                happened + " made policy set " + event.policySet() + " active with " + yes + " of " + needed
                        + " votes");
        active = event.policySet();
    }

    private static Optional<Region> spokenFor(Command command) {
        return switch (command) {
            case Command.ReportActual c -> Optional.of(c.region());
            case Command.ReportUnservable c -> Optional.of(c.region());
            case Command.ReportRecovery c -> Optional.of(c.region());
            case Command.ConfirmArtifacts c -> Optional.of(c.region());
            case Command.SendHeartbeat c -> Optional.of(c.region());
            case Command.CastVote c -> Optional.of(c.region());
            case Command.OpenRollbackVote c -> Optional.of(c.region());
            default -> Optional.empty();
        };
    }
}
