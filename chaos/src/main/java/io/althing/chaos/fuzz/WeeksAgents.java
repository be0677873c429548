package io.althing.chaos.fuzz;

import io.althing.chaos.promise.RolloutPolicies;
import io.althing.chaos.sim.time.Dice;
import io.althing.chaos.sim.time.SimClock;
import io.althing.registry.CanaryShare;
import io.althing.registry.Clock;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.catalog.Model;
import io.althing.registry.command.Command;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.VersionId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What regions' agents say: they follow their targets as far as they can, judge versions, vote, and are silent for a while. One thread. */
final class WeeksAgents {
    private static final List<Finding> SIGNALS = List.of(Finding.INCONCLUSIVE, Finding.INCONCLUSIVE, Finding.NO_DATA,
            Finding.DRIFT, Finding.RISK, Finding.EARLY_WARNING, Finding.SETBACK);

    private final Dice dice;
    private final Theme theme;
    private final WeeksPolicies policies;
    private final double troubled;
    private final Map<String, Long> since = new HashMap<>();
    private int made;

    WeeksAgents(Dice dice, Theme theme) {
        this.theme = theme;
        this.dice = dice;
        this.policies = new WeeksPolicies(dice.of("policies"), theme);
        this.troubled = switch (theme) {
            case HISTORY, FEW_USERS, SECOND_CHANCE -> 0;
            case PLAIN, REGIONS, VOTES -> dice.pick(List.of(0.0, 0.05, 0.15));
        };
    }

    /** What the region's agent says next, if anything. */
    Optional<Ask> next(RegistryState state, Region region, long now) {
        return silent(region, now) ? Optional.empty() : says(state, region, now, false);
    }

    /** The same of an agent that finds no harm and answers whatever is asked. */
    Optional<Ask> willing(RegistryState state, Region region) {
        return says(state, region, Long.MAX_VALUE, true);
    }

    private boolean silent(Region region, long now) {
        Dice own = dice.of("silent " + region);
        long from = own.between(0, 3_000);
        return own.chance(0.3) && now > from && now < from + own.between(50, 600);
    }

    private Optional<Ask> says(RegistryState state, Region region, long now, boolean willing) {
        Optional<Command> command = onCandidate(state, region);
        if (command.isEmpty() && !willing) {
            command = ownPolicy(state, region);
        }
        for (Model model : state.all(Table.MODELS, "")) {
            command = command.or(() -> files(state, region, model.name()))
                    .or(() -> serving(state, region, model.name(), now, willing))
                    .or(() -> judging(state, region, model.name(), willing));
        }
        boolean due = Silence.heartbeatDue(state, region).isPresent();
        boolean urgent = due && Silence.warning(state, region).isPresent();
        if (urgent || (command.isEmpty() && (due || dice.chance(0.01)))) {
            command = Optional.of(new Command.SendHeartbeat(region));
        }
        return command.map(said -> Ask.of(Callers.agent(region), said));
    }

    private Optional<Command> onCandidate(RegistryState state, Region region) {
        PolicyState now = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        return state.get(Table.POLICY_SETS, Table.ordinal(now.candidate()))
                .filter(c -> c.state() == PolicySet.State.CANDIDATE)
                .filter(c -> state.get(Table.REGIONS, region.value()).filter(RegionRecord::absent).isEmpty())
                .filter(c -> c.votes().stream().noneMatch(v -> v.region().equals(region))).map(candidate -> {

                    List<PolicySet.Objection> objections = candidate.changed().stream()
                            .filter(r -> !r.equals(region) && candidate.files().containsKey(region))
                            .flatMap(r -> PolicyRules
                                    .objections(pinned(state, candidate, region), pinned(state, candidate, r)).stream())
                            .toList();
                    return new Command.VoteOnCandidate(candidate.number(), candidate.attempt(), region,
                            objections.isEmpty(), objections, Papers.UNSIGNED);
                });
    }

    private static RegionPolicy pinned(RegistryState state, PolicySet set, Region region) {
        return state.get(Table.PINNED_POLICIES, Objects.requireNonNull(set.files().get(region)).value()).orElseThrow();
    }

    private Optional<Command> ownPolicy(RegistryState state, Region region) {
        Optional<RegionPolicyFile> known = state.get(Table.REGION_POLICIES, region.value());
        boolean newcomer = known.isEmpty() && !Callers.REGIONS.contains(region);
        boolean leftOut = theme != Theme.PLAIN && known.flatMap(RegionPolicyFile::leftOut).isPresent();
        return (known.isPresent() || newcomer) && !dice.chance(newcomer || leftOut ? 0.03 : 0.002)
                ? Optional.empty()
                : Optional.of(Papers.policy(policies.region(region),
                        known.map(RegionPolicyFile::revision).orElse(0L)));
    }

    /** A region gets the files of every version, but for those that its policy lets it delete. */
    private Optional<Command> files(RegistryState state, Region region, ModelName model) {
        List<ModelVersion> versions = state.all(Table.VERSIONS, model + "/");
        if (versions.stream().allMatch(v -> v.verifiedIn().contains(region)) && !dice.chance(0.2)) {
            return Optional.empty();
        }
        List<VersionId> forgettable = Retention
                .forgettable(state, region, model, state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).time())
                .stream().map(ModelVersion::version).toList();
        return versions.stream()
                .filter(v -> v.verifiedIn().contains(region) == forgettable.contains(v.version())
                        && (forgettable.contains(v.version()) || !v.verifiedIn().isEmpty() || !v.ready()))
                .findFirst().map(v -> forgettable.contains(v.version())
                        ? new Command.ForgetArtifacts(model, v.version(), region)
                        : new Command.ConfirmArtifacts(model, v.version(), region));
    }

    private Optional<Command> serving(RegistryState state, Region region, ModelName model, long now, boolean willing) {
        Optional<ServingTarget> found = state.get(Table.TARGETS, Table.key(model, region));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        ServingTarget target = found.get();
        if (target.confirmed()) {
            boolean alone = !willing && target.canary().isPresent() && dice.chance(troubled / 10);
            return alone && target.actual().flatMap(ServingTarget.Actual::canary).isPresent()
                    ? Optional.of(report(target, Optional.empty(), dice.chance(0.5) ? "other users than before" : ""))
                    : Optional.empty();
        }
        Optional<String> broken = Stream
                .concat(target.canary().map(CanaryShare::version).stream(), target.stable().stream())
                .filter(v -> !loads(state, target, v, now)).map(VersionId::value).findFirst();
        if (broken.isPresent()) {
            var version = new VersionId(broken.get());
            return target.fault().filter(f -> f.version().equals(version)).isPresent()
                    ? Optional.empty()
                    : Optional.of(new Command.ReportUnservable(model, region, target.index(), version,
                            "the file is damaged", Papers.UNSIGNED));
        }
        return leaves(state, target) ? Optional.empty() : Optional.of(report(target, target.canary(), ""));
    }

    static Command report(ServingTarget target, Optional<CanaryShare> canary, String concern) {
        return new Command.ReportActual(target.model(), target.region(),
                new ServingTarget.Actual(target.index(), target.stable(), canary.map(CanaryShare::version),
                        canary.map(CanaryShare::live).orElse(0), SimClock.BEGINNING),
                concern, Papers.UNSIGNED);
    }

    /** Whether the region has the version at hand, or can get its files and read them. */
    private boolean loads(RegistryState state, ServingTarget target, VersionId version, long now) {
        boolean served = target.actual().filter(a -> a.stable().equals(Optional.of(version))
                || a.canary().equals(Optional.of(version))).isPresent();
        Dice own = dice.of("damaged " + Table.key(target.model(), target.region(), version));
        boolean damaged = theme == Theme.HISTORY
                ? own.chance(0.3)
                        && state.get(Table.SERVED, Table.key(target.model(), target.region(), version)).isPresent()
                : own.chance(troubled) && now > own.between(0, 3_000);
        return served || (!damaged && state.get(Table.VERSIONS, Table.key(target.model(), version))
                .filter(v -> !v.verifiedIn().isEmpty()).isPresent());
    }

    /** Whether the version is still on its way out by the shares of the region's policy, an interval for each. */
    private boolean leaves(RegistryState state, ServingTarget target) {
        long agreed = state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).agreedMillis();
        long began = since.computeIfAbsent(Table.key(target.model(), target.region(), target.index()), k -> agreed);
        return latest(state, target.model()).flatMap(r -> state.get(Table.REGION_ROLLOUTS,
                Table.key(r.id(), target.region())).filter(RegionRollout::gradual)
                .map(part -> RolloutPolicies.of(state, r, part)))
                .filter(p -> agreed < began + p.rollback().minor().size() * p.analysis().intervalMillis()).isPresent();
    }

    private static Optional<Rollout> latest(RegistryState state, ModelName model) {
        return state.get(Table.LATEST_ROLLOUTS, model.value())
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()));
    }

    private Optional<Command> judging(RegistryState state, Region region, ModelName model, boolean willing) {
        Optional<Rollout> rollout = latest(state, model);
        Optional<RegionRollout> part = rollout
                .flatMap(r -> state.get(Table.REGION_ROLLOUTS, Table.key(r.id(), region)));
        return rollout.flatMap(Rollout::rollbackVote).flatMap(v -> state.get(Table.ROLLBACK_VOTES, v.value()))
                .filter(v -> v.result() == RollbackVote.Result.OPEN).flatMap(v -> vote(state, v, region, willing))
                .or(() -> part.flatMap(p -> onPart(state, rollout.get(), p, willing)))
                .or(() -> willing || !dice.chance(troubled / 20) ? Optional.empty() : late(state, region, model));
    }

    /** A region that was cut off tells only now that the version of a rollout that has ended did harm. */
    private Optional<Command> late(RegistryState state, Region region, ModelName model) {
        return state.all(Table.ROLLOUTS, "").stream().filter(r -> r.model().equals(model) && !r.state().analysed())
                .flatMap(r -> state.get(Table.REGION_ROLLOUTS, Table.key(r.id(), region)).stream())
                .filter(RegionRollout::full).reduce((before, last) -> last).map(this::failed);
    }

    private Optional<Command> vote(RegistryState state, RollbackVote open, Region region, boolean willing) {
        boolean votes = open.voters().contains(region)
                && state.get(Table.VOTES, Table.key(open.id(), region)).isEmpty()
                && (willing || !dice.of("no vote " + open.id() + region).chance(theme == Theme.VOTES ? 0.7 : 0.3));
        return votes
                ? Optional.of(new Command.CastVote(open.id(), region, dice.pick(List.of(Vote.Choice.values())),
                        Papers.evidence(1_000 + made++, dice.between(-20, 30) / 10.0, 1), "by its own checks",
                        Papers.UNSIGNED))
                : Optional.empty();
    }

    private Optional<Command> onPart(RegistryState state, Rollout rollout, RegionRollout part, boolean willing) {
        if (part.recovery() == RegionRollout.Recovery.WATCHING && rollout.state() != Rollout.State.ROLLING_BACK) {
            return Optional.of(new Command.ReportRecovery(rollout.id(), part.region(), dice.chance(0.8),
                    "by its users", Papers.UNSIGNED));
        }
        RegionPolicy policy = RolloutPolicies.of(state, rollout, part);
        if (part.phase() == RegionRollout.Phase.WAITING && rollout.state() == Rollout.State.RUNNING) {
            return policy.validation().filter(v -> !part.validated())
                    .map(v -> finding(part,
                            willing || dice.chance(valid(rollout, part)) ? Finding.VALID : Finding.INVALID));
        }
        boolean serves = state.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                .filter(t -> t.serving(rollout.version())).isPresent();
        return serves && part.serves() && rollout.state().analysed()
                ? check(part, policy, willing, rollout.state() == Rollout.State.PAUSED)
                : Optional.empty();
    }

    /** How likely the version passes its validation. */
    private double valid(Rollout rollout, RegionRollout part) {
        return theme == Theme.SECOND_CHANCE && !part.had(rollout.version()) ? 1 : 0.7;
    }

    /** What a check of the metrics leads to; while a rollout is paused, the analysis often runs out of time. */
    private Optional<Command> check(RegionRollout part, RegionPolicy policy, boolean willing, boolean paused) {
        if (!willing && dice.chance(troubled / 2)) {
            return Optional.of(failed(part));
        }
        Finding found = dice.pick(SIGNALS);
        if (!willing && part.compares() && dice.chance(paused ? 0.2 : 0.04) && !part.findings().contains(found)) {
            return Optional.of(finding(part, found));
        }
        boolean monitored = part.phase() == RegionRollout.Phase.MONITORING && (willing || dice.chance(0.1));
        boolean proven = willing || (!fewUsers(part) && dice.chance(0.2));
        boolean news = part.phase() == RegionRollout.Phase.CANARY
                && (part.passed() < part.step() || (proven && !part.promotable()));
        return monitored || news
                ? Optional.of(new Command.ReportStepPassed(part.rollout(), part.region(),
                        monitored ? policy.steps().size() : part.step(), Papers.evidence(part.lastCheck() + 1, 0, 1),
                        proven, Papers.UNSIGNED))
                : Optional.empty();
    }

    /** Whether the region's users are too few to bound this version's harm, so that its analysis runs out of time. */
    private boolean fewUsers(RegionRollout part) {
        return theme == Theme.FEW_USERS || (theme == Theme.PLAIN
                && dice.of("few users " + Table.key(part.rollout(), part.region())).chance(0.4));
    }

    private Command failed(RegionRollout part) {
        double nats = dice.between(47, 60) / 10.0;
        boolean slow = dice.of("slow " + made).chance(0.3);
        return new Command.OpenRollbackVote(
                new RollbackVoteId(String.format(Locale.ROOT, "01JZZZZZZZZZZZZZB%09d", made++)), part.rollout(),
                part.region(),
                slow ? Papers.slowness(part.lastCheck() + 1, nats) : Papers.evidence(part.lastCheck() + 1, nats, 1),
                slow ? "it is slower" : "accuracy fell", dice.chance(0.4), Papers.text("[" + made + "]"),
                new JournalRef("journal", made), Papers.UNSIGNED);
    }

    private Command finding(RegionRollout part, Finding finding) {
        return new Command.ReportFinding(part.rollout(), part.region(), finding, "finding " + made++, Papers.UNSIGNED);
    }
}
