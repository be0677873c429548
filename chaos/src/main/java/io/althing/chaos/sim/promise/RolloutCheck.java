package io.althing.chaos.sim.promise;

import io.althing.registry.Event;
import io.althing.registry.GlobalPolicy;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionPolicy;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.VersionId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Rollouts go forward only as their policies allow, and a rollout that went back or ended serves nobody. */
final class RolloutCheck {
    private static final String FORWARD = "forward-only-when-allowed";
    private static final String ENDED = "a-rollout-that-ended-serves-nobody";

    private final Breaches breaches;
    private final PolicyCheck policies;
    private final TimeCheck time;
    private final Map<RolloutId, RolloutAccount> rollouts = new LinkedHashMap<>();
    private final Map<String, Event.TargetChanged> targets = new HashMap<>();
    private final Map<String, Long> targetIndices = new HashMap<>();
    private final Map<String, ServingTarget.Actual> reports = new HashMap<>();
    private final Set<String> ready = new HashSet<>();
    private final Set<String> quarantined = new HashSet<>();

    RolloutCheck(Breaches breaches, PolicyCheck policies, TimeCheck time) {
        this.breaches = breaches;
        this.policies = policies;
        this.time = time;
    }

    Collection<RolloutAccount> all() {
        return rollouts.values();
    }

    Optional<RolloutAccount> find(RolloutId id) {
        return Optional.ofNullable(rollouts.get(id));
    }

    void on(Happened happened) {
        for (Event event : happened.events()) {
            forward(happened, event);
            back(happened, event);
        }
        if (!happened.events().isEmpty()) {
            consistent(happened);
        }
    }

    private void forward(Happened happened, Event event) {
        switch (event) {
            case Event.VersionReady e -> ready.add(Table.key(e.model(), e.version()));
            case Event.VersionQuarantined e -> quarantined.add(Table.key(e.model(), e.version()));
            case Event.VersionCleared e -> quarantined.remove(Table.key(e.model(), e.version()));
            case Event.RolloutRequested e -> requested(happened, e);
            case Event.RolloutApproved e -> find(e.rollout()).ifPresent(r -> {
                breaches.unless(r.approved(e.approval().people()), "approvals-are-of-others",
                        happened + ": " + e.approval().people() + " may not approve");
            });
            case Event.RegionAdvanced e -> find(e.rollout()).ifPresent(r -> advanced(happened, r, e));
            case Event.StepPassed e -> part(e.rollout(), e.region()).ifPresent(p -> {
                p.passed = Math.max(p.passed, e.step());
                p.promotable |= e.promotable();
            });
            case Event.ActualReported e -> reported(e);
            case Event.PauseLifted e -> part(e.rollout(), e.region()).ifPresent(p -> p.lifted = e.step());
            default -> {
            }
        }
    }

    private void back(Happened happened, Event event) {
        switch (event) {
            case Event.RolloutMoved e -> find(e.rollout()).ifPresent(r -> {
                moved(r, e);
                served(happened, r);
            });
            case Event.RegionRolledBack e -> part(e.rollout(), e.region()).ifPresent(p -> {
                p.phase = RegionRollout.Phase.ROLLED_BACK;
                p.weight = 0;
            });
            case Event.RegionRemoved e -> targets.values().removeIf(target -> target.region().equals(e.region()));
            case Event.RegionExcused e -> part(e.rollout(), e.region()).ifPresent(p -> p.absent = e.absent());
            case Event.TargetChanged e -> {
                comesBack(happened, e);
                targets.put(Table.key(e.model(), e.region()), e);
                targetIndices.put(Table.key(e.model(), e.region()), happened.index());
            }
            case Event.RollbackVoteOpened e ->
                find(e.rollout()).ifPresent(r -> r.openRollbackVote = Optional.of(e.rollbackVote()));
            case Event.RollbackVoteSettled e -> rollouts.values().stream()
                    .filter(r -> r.openRollbackVote.equals(Optional.of(e.rollbackVote())))
                    .forEach(r -> r.openRollbackVote = Optional.empty());
            default -> {
            }
        }
    }

    /** What failed serves again only by a rollout's own step. */
    private void comesBack(Happened happened, Event.TargetChanged e) {
        boolean step = happened.events().stream()
                .anyMatch(other -> other instanceof Event.RegionAdvanced a && a.region().equals(e.region()));
        boolean failed = e.stable().filter(v -> quarantined.contains(Table.key(e.model(), v))).isPresent();
        breaches.unless(step || !failed || stable(e.model(), e.region()).equals(e.stable()),
                "a-failed-version-does-not-come-back", happened + " sends " + e.region() + " back to " + e.stable());
    }

    /** A rollout has succeeded when every region has said that it serves the version. */
    private void served(Happened happened, RolloutAccount rollout) {
        if (rollout.state != Rollout.State.SUCCEEDED) {
            return;
        }
        rollout.parts.keySet().forEach(region -> {
            String key = Table.key(rollout.request.model(), region);
            boolean said = Optional.ofNullable(reports.get(key))
                    .filter(r -> r.index() == targetIndices.getOrDefault(key, -1L)
                            && r.stable().equals(Optional.of(rollout.request.version())))
                    .isPresent();
            breaches.unless(said, "success-is-everywhere", happened + ": " + region + " has not confirmed "
                    + rollout.request.version());
        });
    }

    /** A region that serves none of a canary whose target it knows went back by itself, for good. */
    private void reported(Event.ActualReported e) {
        reports.put(Table.key(e.model(), e.region()), e.actual());
        Optional.ofNullable(targets.get(Table.key(e.model(), e.region()))).flatMap(Event.TargetChanged::canary)
                .filter(share -> e.actual().canary().isEmpty())
                .flatMap(share -> part(share.rollout(), e.region()))
                .filter(part -> latest(e) <= e.actual().index()).ifPresent(part -> part.wentBack = true);
    }

    private long latest(Event.ActualReported e) {
        return targetIndices.getOrDefault(Table.key(e.model(), e.region()), Long.MAX_VALUE);
    }

    private Optional<RolloutAccount.Part> part(RolloutId rollout, Region region) {
        return find(rollout).map(r -> r.parts.get(region));
    }

    private void requested(Happened happened, Event.RolloutRequested e) {
        String version = Table.key(e.model(), e.version());
        breaches.unless(ready.contains(version), FORWARD, happened + ": version " + version + " is not ready");
        breaches.unless(!quarantined.contains(version) || !e.reason().isBlank(), FORWARD,
                happened + ": version " + version + " failed an analysis, and no reason is given");
        breaches.unless(e.policySet() == policies.active(), FORWARD, happened + ": policy set " + e.policySet());
        breaches.unless(rollouts.values().stream().noneMatch(r -> r.request.model().equals(e.model())
                && r.state.active()), FORWARD,
                happened + ": another rollout is in flight");
        var account = new RolloutAccount(e);
        account.parts.forEach((region, part) -> part.previous = stable(e.model(), region));
        rollouts.put(e.rollout(), account);
        int needed = approvals(account);
        breaches.unless((needed > 0) == (e.state() == Rollout.State.AWAITING_APPROVAL), "approvals-are-of-others",
                happened + " needs " + needed + " approvals and is " + e.state());
    }

    private Optional<VersionId> stable(ModelName model, Region region) {
        return Optional.ofNullable(targets.get(Table.key(model, region))).flatMap(Event.TargetChanged::stable);
    }

    private int approvals(RolloutAccount rollout) {
        return rollout.parts.entrySet().stream()
                .filter(part -> part.getValue().phase != RegionRollout.Phase.ROLLED_BACK).map(Map.Entry::getKey)
                .flatMap(r -> policies.policy(rollout.request.policySet(), r).stream())
                .mapToInt(p -> p.gates().approvals()).max().orElse(0);
    }

    private void moved(RolloutAccount rollout, Event.RolloutMoved e) {
        Rollout.State next = e.state();
        Rollout.State before = rollout.state;
        boolean allowed = switch (next) {
            case AWAITING_APPROVAL -> false;
            case RUNNING -> before == Rollout.State.PAUSED || (before == Rollout.State.AWAITING_APPROVAL
                    && rollout.approvals >= approvals(rollout));
            case PAUSED -> before.analysed();
            case MONITORING -> before == Rollout.State.RUNNING;
            case SUCCEEDED, SUCCEEDED_PARTLY -> before.analysed();
            case ROLLING_BACK ->
                before.active() || before == Rollout.State.MONITORING || before == Rollout.State.ROLLING_BACK;
            case ROLLED_BACK -> before == Rollout.State.ROLLING_BACK;
            case RECOVERED -> before == Rollout.State.ROLLING_BACK || before == Rollout.State.ROLLED_BACK;
            case ESCALATED -> before == Rollout.State.ROLLING_BACK || before == Rollout.State.ROLLED_BACK
                    || (before.analysed() && rollout.parts.values().stream().anyMatch(RolloutAccount.Part::full));
            case ABORTED ->
                before.active() || before == Rollout.State.MONITORING || before == Rollout.State.ROLLING_BACK;
        };
        breaches.unless(allowed, "rollouts-move-as-drawn",
                "rollout " + rollout.request.rollout() + " went from " + before + " to " + next + ": " + e.why());
        rollout.state = next;
    }

    private void advanced(Happened happened, RolloutAccount rollout, Event.RegionAdvanced e) {
        RolloutAccount.Part part = rollout.parts.get(e.region());
        if (part != null && part.phase == RegionRollout.Phase.MONITORING) {
            breaches.unless(e.promoted() && rollout.openRollbackVote.isEmpty(), FORWARD,
                    happened + ": " + e.region() + " ended its monitoring with " + e);
            part.phase = e.phase();
            part.weight = e.weightBasisPoints();
            return;
        }
        boolean standing = rollout.state == Rollout.State.RUNNING && rollout.openRollbackVote.isEmpty() && part != null
                && part.open();
        breaches.unless(standing, FORWARD, happened + ": the rollout is " + rollout.state + ", its rollback vote "
                + rollout.openRollbackVote + ", its part in " + e.region() + " "
                + (part == null ? "none" : part.phase));
        if (!standing || part == null) {
            return;
        }
        breaches.unless(!part.wentBack, FORWARD, happened + ": " + e.region() + " had gone back by itself");
        Optional<RegionPolicy> policy = policies.policy(rollout.request.policySet(), e.region());
        boolean judged = part.previous.filter(p -> !p.equals(rollout.request.version())).isPresent();
        if (judged && policy.isPresent()) {
            step(happened, rollout, part, policy.get(), e);
        }
        part.phase = e.phase();
        part.step = e.step();
        part.weight = e.weightBasisPoints();
        part.since = time.agreed();
    }

    private void step(Happened happened, RolloutAccount rollout, RolloutAccount.Part part, RegionPolicy policy,
            Event.RegionAdvanced e) {
        breaches.unless(e.step() == Ladder.next(policy, part.step)
                && e.weightBasisPoints() == Ladder.weight(policy, e.step()), FORWARD,
                happened + ": step " + e.step() + " at " + e.weightBasisPoints() + " follows step " + part.step);
        if (part.phase == RegionRollout.Phase.WAITING) {
            policies.global(rollout.request.policySet())
                    .ifPresent(global -> gate(happened, rollout, global, e.region()));
            policy.gates().requiresPromoted().forEach(other -> breaches.unless(
                    Optional.ofNullable(rollout.parts.get(other)).filter(p -> p.previous.isPresent() && !p.absent)
                            .map(RolloutAccount.Part::full).orElse(true),
                    FORWARD, happened + ": " + e.region() + " requires " + other));
            return;
        }
        breaches.unless(part.passed >= part.step, FORWARD, happened + ": step " + part.step + " was not passed");
        long waited = time.agreed() - part.since;
        breaches.unless(waited >= Ladder.pauseMillis(policy, part.step), FORWARD,
                happened + ": paused only " + waited + " ms");
        breaches.unless(!Ladder.person(policy, part.step) || part.lifted >= part.step, FORWARD,
                happened + ": no person passed the pause");
        breaches.unless(e.weightBasisPoints() < Ladder.FULL || !Ladder.judged(policy) || part.promotable, FORWARD,
                happened + ": no evidence that harm is small");
    }

    private void gate(Happened happened, RolloutAccount rollout, GlobalPolicy global, Region region) {
        if (global.barrier() == GlobalPolicy.Barrier.FREE) {
            return;
        }
        int wave = Ladder.wave(global, region);
        rollout.parts.forEach((other, part) -> {
            if (Ladder.wave(global, other) < wave && part.previous.isPresent()) {
                breaches.unless(!part.open(), FORWARD, happened + ": " + region + " overtakes the wave of " + other);
                breaches.unless(!part.full() || time.agreed() - part.since >= global.bakeMillis(), FORWARD,
                        happened + ": " + other + " has not baked");
            }
        });
    }

    private void consistent(Happened happened) {
        for (Event.TargetChanged target : targets.values()) {
            target.canary().ifPresent(share -> find(share.rollout()).ifPresent(rollout -> {
                RolloutAccount.Part part = rollout.parts.get(target.region());
                boolean serves = part != null && (part.phase == RegionRollout.Phase.CANARY
                        || part.phase == RegionRollout.Phase.MONITORING)
                        && share.weightBasisPoints() <= part.weight;
                breaches.unless(serves, "a-target-is-its-rollout's", "after " + happened + " the target of "
                        + target.region() + " is " + share + ", its part " + (part == null ? "none" : part.phase));
                breaches.unless(!rollout.state.ended() && rollout.state != Rollout.State.ROLLED_BACK, ENDED,
                        "after " + happened + " " + target.region() + " is to serve " + share + " of a rollout that is "
                                + rollout.state);
            }));
        }
        for (RolloutAccount rollout : rollouts.values()) {
            if (rollout.state == Rollout.State.SUCCEEDED) {
                breaches.unless(
                        rollout.parts.values().stream().noneMatch(RolloutAccount.Part::open),
                        "success-is-everywhere", happened + ": " + rollout.request.rollout() + " succeeded too early");
            }
        }
    }
}
