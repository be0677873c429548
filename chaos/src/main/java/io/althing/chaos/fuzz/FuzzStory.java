package io.althing.chaos.fuzz;

import io.althing.chaos.promise.RolloutPolicies;
import io.althing.chaos.sim.time.Dice;
import io.althing.chaos.sim.time.SimClock;
import io.althing.registry.ActiveRollout;
import io.althing.registry.CanaryShare;
import io.althing.registry.Clock;
import io.althing.registry.ModelVersion;
import io.althing.registry.OpenRollbackVoteRef;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.Wait;
import io.althing.registry.catalog.Alias;
import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What callers of good will would ask next, by what they see: models and versions, policies and votes on them, rollouts, steps, rollback votes,
 * rollbacks and time. One thread.
 */
final class FuzzStory {
    private static final List<String> PEOPLES_RULES = List.of(Wait.PERSON, Wait.WINDOW);

    private final Dice dice;
    private final List<ModelName> names;
    private final int models;
    private final int versions;
    private final double ticks;
    private final Optional<Region> silent;
    private final boolean busy;
    private int made;
    private String lastRollbackVote = "";

    /**
     * A story that has not begun.
     *
     * @param models how many there will be
     */
    FuzzStory(Dice dice, int models) {
        this(dice, IntStream.range(0, models).mapToObj(number -> new ModelName("model-" + number)).toList());
    }

    FuzzStory(Dice dice, List<ModelName> names) {
        this.dice = dice;
        this.names = names;
        this.models = names.size();
        this.versions = models > 3 ? 1 : 5;
        this.ticks = models > 3 ? 0.001 : dice.pick(List.of(0.05, 0.2, 0.4));
        this.busy = dice.chance(0.1);
        this.silent = dice.chance(0.3) ? Optional.of(dice.pick(Callers.REGIONS)) : Optional.empty();
    }

    /** The next request; always one that could make sense. */
    Ask next(RegistryState state) {
        if (state.get(Table.GENESIS, Table.ONLY).isEmpty()) {
            return Ask.of(Callers.node(Callers.REGIONS.get(0)), Papers.genesis());
        }
        if (dice.chance(ticks)) {
            return tick();
        }
        for (int tries = 0; tries < 8; tries++) {
            Optional<Ask> ask = one(state);
            if (ask.isPresent()) {
                return ask.get();
            }
        }
        return tick();
    }

    static Ask tick() {
        return Ask.of(Callers.CONTROLLER, new Command.Tick(Replicas.TICK));
    }

    private Optional<Ask> one(RegistryState state) {
        ModelName model = names.get(dice.below(models));
        if (state.get(Table.MODELS, model.value()).isEmpty()) {
            return people(new Command.CreateModel(model, "", "olga"));
        }
        return switch (dice.below(20)) {
            case 0 -> people(new Command.SetTag(model, "tag" + dice.below(3), "" + dice.below(9)));
            case 1 -> alias(state, model);
            case 2, 3, 4 -> version(state, model);
            case 5, 6, 7 -> policies(state);
            default -> rollout(state, model);
        };
    }

    private Optional<Ask> people(Command command) {
        return Optional.of(Ask.of(dice.pick(Callers.PEOPLE), command));
    }

    private static Optional<Ask> agent(Region region, Command command) {
        return Optional.of(Ask.of(Callers.agent(region), command));
    }

    private Optional<Ask> alias(RegistryState state, ModelName model) {
        var name = new AliasName("live");
        Optional<Alias> now = state.get(Table.ALIASES, Table.key(model, name));
        Command command = now.isPresent() && dice.chance(0.2)
                ? new Command.DeleteAlias(model, name)
                : new Command.MoveAlias(model, name, name(dice.below(4)));
        return Optional
                .of(new Ask(dice.pick(Callers.PEOPLE), Optional.of(now.map(Alias::revision).orElse(0L)), command));
    }

    private static VersionId name(int number) {
        return new VersionId("v" + number);
    }

    private Optional<Ask> version(RegistryState state, ModelName model) {
        VersionId id = name(dice.below(versions));
        Optional<ModelVersion> known = state.get(Table.VERSIONS, Table.key(model, id));
        if (known.isEmpty()) {
            return people(Papers.version(model, id));
        }
        if (known.get().quarantine().isPresent() && dice.chance(0.2)) {
            return people(new Command.LiftQuarantine(model, id, "the labels were wrong"));
        }
        return Callers.REGIONS.stream().filter(r -> !known.get().verifiedIn().contains(r)).findFirst()
                .flatMap(r -> agent(r, new Command.ConfirmArtifacts(model, id, r)));
    }

    private Optional<Ask> policies(RegistryState state) {
        PolicyState now = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        if (now.candidate() != 0) {
            return state.get(Table.POLICY_SETS, Table.ordinal(now.candidate())).flatMap(this::onCandidate);
        }
        if (state.get(Table.GLOBAL_POLICIES, Table.ONLY).isEmpty() || dice.chance(0.05)) {
            return Optional
                    .of(Ask.of(Callers.ADMIN, Papers.global(
                            new DrawnPolicies(dice, 0).global(models > 3 ? 1_000 : dice.pick(List.of(1, 5))))));
        }
        Optional<Region> missing = Callers.REGIONS.stream()
                .filter(r -> state.get(Table.REGION_POLICIES, r.value()).isEmpty()).findFirst();
        Region region = missing.orElseGet(() -> dice.pick(Callers.REGIONS));
        return missing.isPresent() || dice.chance(0.2)
                ? agent(region, Papers.policy(
                        new DrawnPolicies(dice, versions == 1 ? 0 : dice.below(3)).region(region),
                        state.get(Table.REGION_POLICIES, region.value()).map(RegionPolicyFile::revision).orElse(0L)))
                : Optional.of(Ask.of(Callers.CONTROLLER, new Command.AssembleCandidate(now.active() + 1, 20_000)));
    }

    private Optional<Ask> onCandidate(PolicySet candidate) {
        return Callers.REGIONS.stream().filter(r -> candidate.votes().stream().noneMatch(v -> v.region().equals(r)))
                .findFirst().flatMap(region -> agent(region, new Command.VoteOnCandidate(candidate.number(),
                        candidate.attempt(), region, dice.chance(0.95), List.of(), Papers.UNSIGNED)));
    }

    private Optional<Ask> rollout(RegistryState state, ModelName model) {
        Optional<Rollout> latest = state.get(Table.ACTIVE_ROLLOUTS, model.value()).filter(r -> dice.chance(0.3))
                .or(() -> state.get(Table.LATEST_ROLLOUTS, model.value())).map(ActiveRollout::rollout)
                .flatMap(id -> state.get(Table.ROLLOUTS, id.value()));
        if (dice.chance(0.03)) {
            return people(dice.chance(0.1)
                    ? new Command.StopServing(model, List.of(), "it hurts")
                    : new Command.RollbackModel(model, Optional.empty(), Optional.empty(),
                            dice.chance(0.5) ? List.of() : List.of(dice.pick(Callers.REGIONS)), "it hurts"));
        }
        boolean monitored = latest.filter(r -> r.state() == Rollout.State.MONITORING).isPresent();
        if (latest.isEmpty() || latest.get().state().ended() || dice.chance(monitored ? 0.1 : 0.02)) {
            return people(Papers.minded(
                    new Command.RequestRollout(new RolloutId(id('R')), model, name(dice.below(versions)),
                            dice.chance(0.2) ? List.of(dice.pick(Callers.REGIONS)) : List.of(),
                            dice.chance(0.5) ? "once more" : ""),
                    state, dice));
        }
        Rollout rollout = latest.get();
        if (dice.chance(rollout.state() == Rollout.State.PAUSED ? 0.2 : 0.05)) {
            return Optional.of(new Ask(dice.pick(Callers.PEOPLE), Optional.of(rollout.revision()), person(rollout)));
        }
        if (rollout.state() == Rollout.State.AWAITING_APPROVAL
                || (rollout.urgencyAwaited().isPresent() && dice.chance(0.3))) {
            if (busy && !dice.chance(0.03)) {
                return Optional.of(tick());
            }
            return Optional.of(new Ask(dice.pick(Callers.PEOPLE), Optional.of(rollout.revision()),
                    new Command.ApproveRollout(rollout.id(),
                            dice.chance(0.95) ? Command.ApprovalMeaning.APPROVE : Command.ApprovalMeaning.REJECT,
                            "looked at")));
        }
        Region region = dice.pick(rollout.scope());
        return dice.chance(0.3) ? served(state, model, region) : part(state, rollout, region);
    }

    private Command person(Rollout rollout) {
        return switch (dice.below(5)) {
            case 4 -> new Command.PromoteFully(rollout.id(), "a fix", dice.chance(0.5));
            case 0 -> new Command.PauseRollout(rollout.id(), "wait");
            case 1 -> new Command.AbortRollout(rollout.id(), "enough");
            case 2 -> new Command.PromoteRollout(rollout.id(), "well");
            default -> new Command.ResumeRollout(rollout.id(), "go on");
        };
    }

    /** A region reports what it serves, unless it has fallen silent. */
    private Optional<Ask> served(RegistryState state, ModelName model, Region region) {
        Optional<ServingTarget> target = state.get(Table.TARGETS, Table.key(model, region)).filter(t -> !t.confirmed());
        if (target.isPresent() && dice.chance(0.03)) {
            return agent(region, new Command.ReportUnservable(model, region, target.get().index(),
                    name(dice.below(versions)), "no memory", Papers.UNSIGNED));
        }
        boolean alone = target.flatMap(ServingTarget::canary).isPresent() && dice.chance(0.03);
        return silent.equals(Optional.of(region))
                ? Optional.empty()
                : target.flatMap(t -> agent(region, new Command.ReportActual(model, region,
                        actual(t, t.canary().filter(share -> !alone)),
                        alone && dice.chance(0.5) ? "other users than before" : "", Papers.UNSIGNED)));
    }

    /** Now and then the region names another stable version than it was given. */
    private ServingTarget.Actual actual(ServingTarget target, Optional<CanaryShare> canary) {
        return new ServingTarget.Actual(target.index(),
                dice.chance(0.1) ? Optional.of(name(dice.below(versions))) : target.stable(),
                canary.map(CanaryShare::version),
                canary.map(CanaryShare::weightBasisPoints).orElse(0), SimClock.BEGINNING);
    }

    private Optional<Ask> part(RegistryState state, Rollout rollout, Region region) {
        Optional<RegionRollout> found = state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        RegionRollout part = found.get();
        Optional<RollbackVote> open = rollout.rollbackVote()
                .flatMap(b -> state.get(Table.OPEN_ROLLBACK_VOTES, b.value()))
                .map(OpenRollbackVoteRef::rollbackVote).flatMap(b -> state.get(Table.ROLLBACK_VOTES, b.value()));
        if (open.isPresent()) {
            return silent.equals(Optional.of(region)) || models > 3 ? Optional.empty() : vote(open.get(), part);
        }
        if (part.recovery() == RegionRollout.Recovery.WATCHING) {
            return agent(region, new Command.ReportRecovery(rollout.id(), region, dice.chance(0.8), "by its users",
                    Papers.UNSIGNED));
        }
        if (part.serves() && dice.chance(models > 3 ? 0.5 : 0.08)) {
            return agent(region, new Command.OpenRollbackVote(rollbackVote(), rollout.id(), region,
                    Papers.evidence(part.lastCheck() + 1, dice.between(46, 60) / 10.0, dice.chance(0.1) ? 3 : 1),
                    "accuracy fell", dice.chance(0.3),
                    Papers.text("[" + made + "]"), new JournalRef("journal", made), Papers.UNSIGNED));
        }
        Optional<Finding> finding = finding(part);
        if (finding.isPresent()) {
            return agent(region, new Command.ReportFinding(rollout.id(), region, finding.get(), "finding " + made++,
                    Papers.UNSIGNED));
        }
        boolean monitored = part.phase() == RegionRollout.Phase.MONITORING && dice.chance(0.3);
        if (monitored || (part.phase() == RegionRollout.Phase.CANARY && part.passed() < part.step())) {
            int steps = RolloutPolicies.of(state, rollout, part).steps().size();
            return agent(region, new Command.ReportStepPassed(rollout.id(), region, monitored ? steps : part.step(),
                    Papers.evidence(part.lastCheck() + 1, 0, 1), true, Papers.UNSIGNED));
        }
        return step(state, rollout, region);
    }

    /** What the region's agent might find out now. */
    private Optional<Finding> finding(RegionRollout part) {
        boolean tries = part.phase() == RegionRollout.Phase.WAITING && !part.validated();
        if (tries && dice.chance(0.3)) {
            return Optional.of(dice.chance(0.85) ? Finding.VALID : Finding.INVALID);
        }
        return part.compares() && dice.chance(0.1)
                ? Optional.of(dice.pick(List.of(Finding.values()).subList(2, Finding.values().length)))
                : Optional.empty();
    }

    /** The controller takes the region's next step, or a person lets it if that is what the region waits for. */
    private Optional<Ask> step(RegistryState state, Rollout rollout, Region region) {
        long agreed = state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).agreedMillis();
        Optional<Wait> wait = StepGates.next(state, rollout.id(), region, agreed);
        if (wait.isEmpty()) {
            return Optional.of(Ask.of(Callers.CONTROLLER, new Command.AdvanceRegion(rollout.id(), region,
                    StepGates.nextStep(state, rollout.id(), region).orElse(0))));
        }
        return PEOPLES_RULES.contains(wait.get().rule()) && dice.chance(0.2)
                ? Optional.of(new Ask(dice.pick(Callers.PEOPLE), Optional.of(rollout.revision()),
                        new Command.PromoteRollout(rollout.id(), "well")))
                : Optional.empty();
    }

    private Optional<Ask> vote(RollbackVote rollbackVote, RegionRollout part) {
        return agent(part.region(), new Command.CastVote(rollbackVote.id(), part.region(),
                dice.pick(List.of(Vote.Choice.values())),
                Papers.evidence(part.lastCheck() + 1, dice.between(-20, 40) / 10.0, 1), "by its own checks",
                Papers.UNSIGNED));
    }

    /** A new id, or now and then the last one again. */
    private RollbackVoteId rollbackVote() {
        String id = id('B');
        lastRollbackVote = lastRollbackVote.isEmpty() || !dice.chance(0.15) ? id : lastRollbackVote;
        return new RollbackVoteId(lastRollbackVote);
    }

    private String id(char kind) {
        made++;
        return String.format(Locale.ROOT, "01JZZZZZZZZZZZZZ%c%09d", kind, made);
    }

    /** Whoever has power over the story's callers. */
    static Actor anybody(Dice dice) {
        return dice.pick(Callers.all());
    }
}
