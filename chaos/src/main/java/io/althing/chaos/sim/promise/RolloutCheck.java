package io.althing.chaos.sim.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Rollouts take exactly the states, steps and waves of their policies. Knows only the kinds of policy that simulations use. */
final class RolloutCheck {
    private static final String FORWARD = "forward-only-when-allowed";

    private final Breaches breaches;
    private final RegistryState state;
    private final TimeCheck time;
    private final Map<RolloutId, RolloutAccount> rollouts = new LinkedHashMap<>();
    private final Map<String, Event.TargetChanged> targets = new HashMap<>();
    private final Map<String, Long> targetIndices = new HashMap<>();
    private final Map<String, ServingTarget.Actual> reports = new HashMap<>();
    private final Set<String> ready = new HashSet<>();
    private final Set<String> quarantined = new HashSet<>();

    RolloutCheck(Breaches breaches, RegistryState state, TimeCheck time) {
        this.breaches = breaches;
        this.state = state;
        this.time = time;
    }

    private Optional<RolloutAccount> find(RolloutId id) {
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
            case Event.RegionAdvanced e -> find(e.rollout()).ifPresent(r -> advanced(happened, r, e));
            case Event.StepPassed e ->
                part(e.rollout(), e.region()).ifPresent(p -> p.passed = Math.max(p.passed, e.step()));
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
            case Event.TargetChanged e -> {
                targets.put(Table.key(e.model(), e.region()), e);
                targetIndices.put(Table.key(e.model(), e.region()), happened.index());
            }
            default -> {
            }
        }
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
        long active = state.get(Table.POLICY_STATE, Table.ONLY).map(PolicyState::active).orElse(0L);
        breaches.unless(e.policySet() == active, FORWARD, happened + ": policy set " + e.policySet());
        breaches.unless(rollouts.values().stream().noneMatch(r -> r.request.model().equals(e.model())
                && r.state.active()), FORWARD,
                happened + ": another rollout is in flight");
        var account = new RolloutAccount(e);
        account.parts.forEach((region, part) -> part.previous = stable(e.model(), region));
        rollouts.put(e.rollout(), account);
    }

    private Optional<VersionId> stable(ModelName model, Region region) {
        return Optional.ofNullable(targets.get(Table.key(model, region))).flatMap(Event.TargetChanged::stable);
    }

    private void moved(RolloutAccount rollout, Event.RolloutMoved e) {
        breaches.unless(e.state() != Rollout.State.ESCALATED || !rollout.state.analysed()
                || rollout.parts.values().stream().anyMatch(RolloutAccount.Part::full), "rollouts-move-as-drawn",
                "rollout " + rollout.request.rollout() + " escalated before any region had its version: " + e.why());
        rollout.state = e.state();
    }

    private void advanced(Happened happened, RolloutAccount rollout, Event.RegionAdvanced e) {
        RolloutAccount.Part part = rollout.parts.get(e.region());
        if (part != null && part.phase == RegionRollout.Phase.MONITORING) {
            breaches.unless(e.promoted(), FORWARD,
                    happened + ": " + e.region() + " ended its monitoring with " + e);
            part.phase = e.phase();
            part.weight = e.weightBasisPoints();
            return;
        }
        boolean standing = rollout.state == Rollout.State.RUNNING && part != null && part.open();
        breaches.unless(standing, FORWARD, happened + ": the rollout is " + rollout.state + ", its part in "
                + e.region() + " " + (part == null ? "none" : part.phase));
        if (!standing || part == null) {
            return;
        }
        breaches.unless(!part.wentBack, FORWARD, happened + ": " + e.region() + " had gone back by itself");
        boolean judged = part.previous.filter(p -> !p.equals(rollout.request.version())).isPresent();
        if (judged) {
            step(happened, rollout, part, Policies.region(state, rollout.request.policySet(), e.region()), e);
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
            gate(happened, rollout, Policies.global(state, rollout.request.policySet()), e.region());
            return;
        }
        breaches.unless(part.passed >= part.step, FORWARD, happened + ": step " + part.step + " was not passed");
        long waited = time.agreed() - part.since;
        breaches.unless(waited >= Ladder.pauseMillis(policy, part.step), FORWARD,
                happened + ": paused only " + waited + " ms");
        breaches.unless(!Ladder.person(policy, part.step) || part.lifted >= part.step, FORWARD,
                happened + ": no person passed the pause");
    }

    private void gate(Happened happened, RolloutAccount rollout, GlobalPolicy global, Region region) {
        if (global.barrier() == GlobalPolicy.Barrier.FREE) {
            return;
        }
        int wave = Ladder.wave(global, region);
        rollout.parts.forEach((other, part) -> {
            if (Ladder.wave(global, other) < wave && part.previous.isPresent()) {
                breaches.unless(!part.open(), FORWARD, happened + ": " + region + " overtakes the wave of " + other);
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
