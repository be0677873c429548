package io.althing.chaos.fuzz;

import io.althing.chaos.promise.RolloutPolicies;
import io.althing.chaos.sim.time.Dice;
import io.althing.registry.Freeze;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandScope;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What people ask for: new versions one after the other, and whatever comes to their minds while these are on their way. One thread. */
final class WeeksPeople {
    private static final int VERSIONS = 7;
    private static final long LONGEST_PAUSE = Duration.ofDays(1).toMillis();

    private final Dice dice;
    private final Theme theme;
    private final Dice names;
    private final Dice calendar;
    private final Dice haste;
    private final double busy;
    private final List<ModelName> models;
    private final WeeksPolicies policies;
    private int made;

    WeeksPeople(Dice dice, Theme theme) {
        this.theme = theme;
        this.dice = dice;
        this.names = dice.of("names");
        this.calendar = dice.of("calendar");
        this.haste = dice.of("haste");
        this.busy = dice.pick(List.of(0.05, 0.15, 0.3));
        this.policies = new WeeksPolicies(dice.of("policies"), theme);
        var first = new ModelName(dice.chance(0.1) ? "a".repeat(60) : "model-0");
        this.models = theme == Theme.HISTORY || dice.chance(0.7)
                ? List.of(first)
                : List.of(first, new ModelName("model-1"));
    }

    /** What somebody asks for now, if anything. */
    Optional<Ask> next(RegistryState state) {
        ModelName model = dice.pick(models);
        Optional<Command> needed = needed(state, model);
        if (needed.isPresent()) {
            return needed.map(command -> Ask.of(Callers.ADMIN, command));
        }
        Optional<Rollout> latest = latest(state, model);
        if (undisturbed(state, model)) {
            return orderly(state, model, latest);
        }
        if (theme == Theme.SECOND_CHANCE && latest.isPresent() && !servesQuarantined(state, model)
                && dice.chance(0.9)) {
            return latest.get().state().ended()
                    ? Optional.of(Ask.of(Callers.PEOPLE.getFirst(), secondChance(state, latest.get())))
                    : willing(state);
        }
        if (latest.filter(r -> impatient(state, r)).isPresent()) {
            return Optional.of(ask(latest, new Command.AbortRollout(latest.get().id(), "it leaves too slowly")));
        }
        return dice.chance(latest.filter(r -> !r.state().ended()).isPresent() ? busy : 0.5)
                ? Optional.of(ask(latest, wish(state, model, latest)))
                : Optional.empty();
    }

    private static Stream<VersionId> quarantined(RegistryState state, ModelName model) {
        return state.all(Table.VERSIONS, model + "/").stream().filter(v -> v.quarantineCause().isPresent())
                .map(ModelVersion::version);
    }

    private static boolean servesQuarantined(RegistryState state, ModelName model) {
        return state.all(Table.TARGETS, model + "/").stream().filter(ServingTarget::confirmed)
                .flatMap(target -> target.stable().stream()).anyMatch(quarantined(state, model).toList()::contains);
    }

    /** The latest version is rolled back, which quarantines it; then one region gets it all the same. */
    private Command secondChance(RegistryState state, Rollout latest) {
        return quarantined(state, latest.model()).findFirst()
                .<Command>map(version -> new Command.RequestRollout(id(), latest.model(), version,
                        List.of(dice.pick(Callers.REGIONS)), "it is well there").evenIfQuarantined())
                .orElseGet(() -> new Command.RollbackModel(latest.model(), Optional.of(latest.version()),
                        Optional.empty(), List.of(), "it hurts"));
    }

    /** Whether somebody will not wait for a version that leaves in steps. */
    private boolean impatient(RegistryState state, Rollout rollout) {
        return !rollout.state().ended() && dice.of("impatient " + rollout.id()).chance(0.5)
                && RolloutPolicies.parts(state, rollout).stream().anyMatch(RegionRollout::gradual);
    }

    /** Whether the first versions are still being rolled out, with nobody interfering. */
    private boolean undisturbed(RegistryState state, ModelName model) {
        return state.all(Table.VERSIONS, model + "/").size() < switch (theme) {
            case PLAIN -> 0;
            case REGIONS, VOTES, FEW_USERS -> 2;
            case SECOND_CHANCE -> 3;
            case HISTORY -> VERSIONS;
        };
    }

    private Optional<Ask> orderly(RegistryState state, ModelName model, Optional<Rollout> latest) {
        if (latest.filter(r -> r.state().active()).isPresent()) {
            return willing(state);
        }
        List<ModelVersion> versions = state.all(Table.VERSIONS, model + "/");
        VersionId newest = versions.getLast().version();
        return Optional.of(Ask.of(Callers.PEOPLE.getFirst(), latest.filter(r -> r.version().equals(newest)).isPresent()
                ? Papers.version(model, unused(state, model))
                : new Command.RequestRollout(id(), model, newest, List.of(), "")));
    }

    private static VersionId unused(RegistryState state, ModelName model) {
        return Stream.iterate(1, number -> number + 1).map(number -> new VersionId("v" + number))
                .filter(name -> state.get(Table.VERSIONS, Table.key(model, name)).isEmpty()
                        && state.get(Table.FORMER_VERSIONS, Table.key(model, name)).isEmpty())
                .findFirst().orElseThrow();
    }

    private RolloutId id() {
        return new RolloutId(String.format(Locale.ROOT, "01JZZZZZZZZZZZZZR%09d", made++));
    }

    /** What people do who want rollouts to go on. */
    Optional<Ask> willing(RegistryState state) {
        Optional<Freeze> frozen = state.all(Table.FREEZES, "").stream()
                .filter(freeze -> freeze.until().isAfter(now(state).plusSeconds(1))).findFirst();
        if (frozen.isPresent() && calendar.chance(0.5)) {
            return frozen.map(freeze -> Ask.of(Callers.ADMIN, new UnfreezeRollouts(freeze.id(), List.of(), "")));
        }
        for (ModelName model : models) {
            Optional<Rollout> latest = latest(state, model).filter(r -> r.state().active());
            Optional<Command> helps = latest.flatMap(rollout -> switch (rollout.state()) {
                case AWAITING_APPROVAL -> Optional.of(approval(rollout, Command.ApprovalMeaning.APPROVE));
                case PAUSED -> Optional.of(resume(state, rollout));
                default -> dice.chance(0.1)
                        ? Optional.of(without(state, rollout)
                                .orElseGet(() -> new Command.PromoteRollout(rollout.id(), "well")))
                        : Optional.empty();
            });
            if (helps.isPresent()) {
                return helps.map(command -> ask(latest, command));
            }
        }
        return Optional.empty();
    }

    /** What the rollout asks people to do where a region cannot serve what it should, or pauses for longer than a life lasts. */
    private static Optional<Command> without(RegistryState state, Rollout rollout) {
        if (RolloutPolicies.parts(state, rollout).stream().anyMatch(part -> part.phase() == RegionRollout.Phase.CANARY
                && Policies.pauseAfter(ModelPolicies.of(state, rollout, part), part.step()) > LONGEST_PAUSE)) {
            return Optional.of(new Command.AbortRollout(rollout.id(), "nobody waits for weeks"));
        }
        return rollout.scope().stream()
                .filter(region -> state.get(Table.TARGETS, Table.key(rollout.model(), region))
                        .filter(t -> t.names(rollout.version()) && !t.confirmed() && t.fault().isPresent()).isPresent())
                .findFirst().map(region -> new Command.RollbackModel(rollout.model(), Optional.of(rollout.version()),
                        Optional.empty(), List.of(region), "it cannot be served there"));
    }

    private static Optional<Rollout> latest(RegistryState state, ModelName model) {
        return state.get(Table.LATEST_ROLLOUTS, model.value())
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()));
    }

    private Ask ask(Optional<Rollout> latest, Command command) {
        Actor who = dice.chance(0.15) ? dice.pick(Callers.LIMITED) : dice.pick(Callers.PEOPLE);
        if (who.kind() == Actor.Kind.SERVICE && names.chance(0.2)) {
            who = Callers.naming(who, Optional.empty());
        }
        return new Ask(who,
                command instanceof CommandScope.OnRollout ? latest.map(Rollout::revision) : Optional.empty(),
                command);
    }

    private Optional<Command> needed(RegistryState state, ModelName model) {
        Optional<GlobalPolicyFile> global = state.get(Table.GLOBAL_POLICIES, Table.ONLY);
        if (global.isEmpty() || dice.chance(0.001)) {
            return Optional.of(Papers.global(policies.global()));
        }
        if (state.get(Table.MODELS, model.value()).isEmpty()) {
            return Optional.of(new Command.CreateModel(model, "", "olga"));
        }
        int versions = state.all(Table.VERSIONS, model + "/").size();
        return versions == 0
                || (!undisturbed(state, model) && (versions < 2 || (versions < VERSIONS && dice.chance(0.01))))
                        ? Optional.of(Papers.version(model, unused(state, model)))
                        : Optional.empty();
    }

    private Command wish(RegistryState state, ModelName model, Optional<Rollout> latest) {
        if (latest.isEmpty()) {
            return request(state, model);
        }
        Rollout rollout = latest.get();
        int luck = dice.below(100);
        if (luck < 12 || (theme == Theme.HISTORY && luck > 60)) {
            return back(state, model, rollout);
        }
        if (luck < 14) {
            return new Command.StopServing(model, some(), "it hurts");
        }
        if (luck < 17) {
            return new Command.LiftQuarantine(model, any(state, model), "the labels were wrong");
        }
        if (luck < 18 && calendar.chance(0.7)) {
            return new FreezeRollouts(new FreezeId(id().value()), now(state).plusSeconds(calendar.between(2, 600)),
                    calendar.chance(0.5) ? List.of() : List.of(calendar.pick(Callers.REGIONS)),
                    calendar.chance(0.5) ? List.of() : List.of(model.value()), "a sale");
        }
        if (luck < 18) {
            return new Command.SetTag(model, "tag" + dice.below(3), "" + dice.below(3));
        }
        if (luck < 24 && !rollout.state().ended()) {
            return new Command.AbortRollout(rollout.id(), "enough");
        }
        if (rollout.urgencyAwaited().isPresent()) {
            return approval(rollout, luck < 90 ? Command.ApprovalMeaning.APPROVE : Command.ApprovalMeaning.REJECT);
        }
        if (rollout.state().analysed()
                && haste.chance(0.08)) {
            return new Command.PromoteFully(rollout.id(), haste.chance(0.9) ? "a fix" : "", haste.chance(0.5));
        }
        return switch (rollout.state()) {
            case AWAITING_APPROVAL -> approval(rollout,
                    luck < 95 ? Command.ApprovalMeaning.APPROVE : Command.ApprovalMeaning.REJECT);
            case RUNNING -> luck < 45
                    ? new Command.PauseRollout(rollout.id(), "lunch")
                    : new Command.PromoteRollout(rollout.id(), "well");
            case PAUSED -> resume(state, rollout);
            case MONITORING, SUCCEEDED, SUCCEEDED_PARTLY, ROLLING_BACK, ROLLED_BACK, RECOVERED, ESCALATED, ABORTED ->
                request(state, model);
        };
    }

    private static Instant now(RegistryState state) {
        return StepGates.clock(state, Instant.EPOCH).time();
    }

    private Command resume(RegistryState state, Rollout rollout) {
        return state.all(Table.QUESTIONS, rollout.id() + "/").isEmpty() || calendar.chance(0.3)
                ? new Command.ResumeRollout(rollout.id(), "go on")
                : new Command.ResumeWithoutEvidence(rollout.id(), "go on");
    }

    private static Command approval(Rollout rollout, Command.ApprovalMeaning meaning) {
        return new Command.ApproveRollout(rollout.id(), meaning, "looked at");
    }

    private Command request(RegistryState state, ModelName model) {
        List<ModelVersion> versions = state.all(Table.VERSIONS, model + "/");
        VersionId version = dice.chance(0.6) ? versions.getLast().version() : any(state, model);
        return Papers.minded(
                new Command.RequestRollout(id(), model, version, some(), dice.chance(0.7) ? "once more" : ""),
                state, haste);
    }

    private Command back(RegistryState state, ModelName model, Rollout rollout) {
        List<VersionId> served = Callers.REGIONS.stream()
                .flatMap(r -> state.get(Table.TARGETS, Table.key(model, r)).flatMap(ServingTarget::stable).stream())
                .toList();
        Optional<VersionId> version = dice.chance(0.5) || served.isEmpty()
                ? Optional.of(rollout.version())
                : Optional.of(dice.pick(served));
        return new Command.RollbackModel(model, version.filter(v -> !dice.chance(0.15)),
                dice.chance(theme == Theme.HISTORY ? 0.6 : 0.25) ? Optional.of(any(state, model)) : Optional.empty(),
                some(), "it hurts");
    }

    private VersionId any(RegistryState state, ModelName model) {
        return dice.pick(state.all(Table.VERSIONS, model + "/")).version();
    }

    /** All regions, or some. */
    private List<Region> some() {
        return dice.chance(0.55)
                ? List.of()
                : Stream.of(dice.pick(Callers.REGIONS), dice.pick(Callers.REGIONS)).distinct().sorted().toList();
    }
}
