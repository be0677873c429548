package io.althing.console.action;

import io.althing.page.Words;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.VersionRef;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a button would do if the reader pressed it now, in words for its dialog. */
public record Preview(RegistryState state, Actor reader) {
    private static final String REASON = "a preview";
    private static final String ANOTHER = " If another version does harm, press \"Roll back\" beside that.";

    public String abort(Rollout rollout) {
        return rollout.state().failed() || rollout.state().ended()
                ? ""
                : ending(rollout, new Command.AbortRollout(rollout.id(), REASON));
    }

    public String reject(Rollout rollout) {
        return ending(rollout, new Command.ApproveRollout(rollout.id(), Command.ApprovalMeaning.REJECT, REASON));
    }

    /**
     * What an abort would leave regions with that a person should know of: no version, the aborted one, or a quarantined one.
     *
     * @return REGION= or REGION=VERSION for each, separated by spaces
     */
    public String abortLosses(Rollout rollout) {
        if (rollout.state().failed() || rollout.state().ended()
                || !(outcome(new Command.AbortRollout(rollout.id(), REASON),
                        Optional.of(rollout.revision())) instanceof Outcome.Accepted accepted)) {
            return "";
        }
        return Stream.concat(keeping(rollout, accepted).map(region -> region + "=" + rollout.version()),
                targets(accepted).filter(target -> target.stable().isEmpty() || quarantine(target).isPresent())
                        .map(target -> target.region() + "=" + target.stable().map(VersionId::value).orElse("")))
                .collect(Collectors.joining(" "));
    }

    private Stream<String> keeping(Rollout rollout, Outcome.Accepted accepted) {
        return keeping(new VersionRef(rollout.model(), rollout.version()), rollout.scope(), accepted)
                .filter(_ -> rollout.state() != Rollout.State.AWAITING_APPROVAL);
    }

    private Optional<String> quarantine(Event.TargetChanged target) {
        return target.stable().flatMap(version -> state.get(Table.VERSIONS, Table.key(target.model(), version)))
                .flatMap(row -> Segments.quarantine(state, row));
    }

    /** Why the reader's approval would be refused; empty if it would not. */
    public String refusedApproval(Rollout rollout) {
        return outcome(new Command.ApproveRollout(rollout.id(), Command.ApprovalMeaning.APPROVE, REASON),
                Optional.of(rollout.revision())) instanceof Outcome.Rejected refused
                        ? "As of now, this would be refused: " + refused.rejection().detail()
                        : "";
    }

    private String ending(Rollout rollout, Command command) {
        if (!(outcome(command, Optional.of(rollout.revision())) instanceof Outcome.Accepted accepted)) {
            return "";
        }
        Stream<String> kept = keeping(rollout, accepted)
                .map(region -> region + " will keep " + rollout.version() + ".");
        return Stream
                .of(targets(accepted).map(target -> target.region() + serves(target)), kept,
                        warnings(rollout.model(), accepted))
                .flatMap(sentences -> sentences).collect(Collectors.joining(" "));
    }

    /** @param version empty for the one that the registry chooses */
    Effect rollback(ModelName model, Optional<VersionId> version, List<Region> regions) {
        return switch (outcome(new Command.RollbackModel(model, version, Optional.empty(), regions, REASON))) {
            case Outcome.Rejected(Rejection refusal) -> refused(model, version.isPresent(), refusal);
            case Outcome.Accepted accepted -> {
                var back = events(accepted, Event.ModelRolledBack.class).filter(event -> event.model().equals(model))
                        .findFirst();
                String moves = (targets(accepted).collect(Collectors.groupingBy(this::serves, LinkedHashMap::new,
                        Collectors.mapping(target -> target.region().value(), Collectors.joining(", "))))
                        .entrySet().stream().map(alike -> alike.getValue() + alike.getKey())
                        .collect(Collectors.joining(" ")) + hurried(accepted)).strip();
                String kept = back.map(event -> kept(event, regions, accepted)).orElse("");
                String quarantines = quarantines(accepted, !regions.isEmpty());
                yield new Effect(" As of now: "
                        + (moves.isEmpty() ? "no region changes what it serves." : moves)
                        + kept + endedMonitorings(model, accepted) + endedRollouts(accepted, "")
                        + Departures.words(this, model, accepted, regions)
                        + broken(model, accepted) + quarantines + openVote(model, accepted)
                        + (version.isEmpty() && moves.isEmpty() && served(model) ? ANOTHER : ""), false,
                        !quarantines.isEmpty(), !kept.isEmpty(),
                        back.map(event -> new Effect.Move(event.version(),
                                targets(accepted).filter(target -> target.model().equals(model))
                                        .flatMap(target -> target.stable().stream()).distinct().toList())),
                        Optional.empty());
            }
        };
    }

    private Effect refused(ModelName model, boolean named, Rejection refusal) {
        Optional<Rejection.Unmoved> unmoved = refusal instanceof Rejection.NotNow notNow
                ? notNow.unmoved()
                : Optional.empty();
        return unmoved.filter(why -> !named && why.stop().isEmpty())
                .map(why -> Effect.refused(why.facts() + buttons(model, why.unquarantined()), unmoved))
                .orElseGet(() -> Effect.refused(refusal.detail()
                        + (named ? "" : canaries(model)), unmoved.filter(why -> why.stop().isPresent())));
    }

    /** Without its holdback a version cannot be compared any more. */
    private String endedMonitorings(ModelName model, Outcome.Accepted accepted) {
        return targets(accepted).filter(target -> target.model().equals(model))
                .flatMap(target -> state.get(Table.TARGETS, Table.key(model, target.region()))
                        .flatMap(ServingTarget::canary)
                        .filter(canary -> target.stable().equals(Optional.of(canary.version())))
                        .flatMap(canary -> state.get(Table.REGION_ROLLOUTS,
                                Table.key(canary.rollout(), target.region())))
                        .filter(part -> part.phase() == RegionRollout.Phase.MONITORING)
                        .map(part -> " In " + target.region() + " the monitoring of " + target.stable().orElseThrow()
                                + " ends early, and it becomes the stable version.")
                        .stream())
                .distinct().collect(Collectors.joining());
    }

    /** A rollback in steps has its target already, so its hurry changes none. */
    private String hurried(Outcome.Accepted accepted) {
        return events(accepted, Event.RegionRolledBack.class)
                .filter(back -> state.get(Table.REGION_ROLLOUTS, Table.key(back.rollout(), back.region()))
                        .filter(RegionRollout::gradual).isPresent())
                .map(back -> " " + back.region() + " will finish its rollback at once, not in steps.").distinct()
                .collect(Collectors.joining());
    }

    /** A canary can always go back, but a rollback without a name passes over one that has had no users. */
    private String canaries(ModelName model) {
        return state.all(Table.TARGETS, model + "/").stream().flatMap(target -> target.canary().stream()).findFirst()
                .map(canary -> ". To take back only the canary " + canary.version()
                        + ", press \"Roll back\" beside it.")
                .orElse("");
    }

    /** The buttons that stand for the commands in a refusal. */
    private String buttons(ModelName model, Optional<VersionId> unquarantined) {
        return unquarantined.map(version -> ". " + toQuarantine(model, version) + (served(model) ? ANOTHER : ""))
                .orElse(served(model)
                        ? ". To name a version, press \"Roll back\" beside it, or its button here."
                        : ".");
    }

    String toQuarantine(ModelName model, VersionId version) {
        return "To quarantine it, press " + (state.all(Table.TARGETS, model + "/").stream()
                .anyMatch(target -> Targets.lingering(state, target).contains(version))
                        ? "\"Roll back\""
                        : "\"Quarantine\"")
                + " beside it.";
    }

    /** The rollouts that a stop in these regions would end in all of theirs, and the models that would lose a component. */
    public Effect stop(ModelName model, List<Region> regions) {
        if (!(outcome(new Command.StopServing(model, regions, REASON)) instanceof Outcome.Accepted accepted)) {
            return Effect.of("");
        }
        String quarantines = quarantines(accepted, true);
        return new Effect(
                (regions.isEmpty() ? "" : endedRollouts(accepted, " in all its regions"))
                        + Departures.words(this, model, accepted, regions)
                        + broken(model, accepted) + quarantines + openVote(model, accepted),
                false, !quarantines.isEmpty(), false, Optional.empty(), Optional.empty());
    }

    private boolean isPaused(RolloutId id) {
        return state.get(Table.ROLLOUTS, id.value()).filter(rollout -> rollout.state() == Rollout.State.PAUSED)
                .isPresent();
    }

    /** Regions that wait in vain leave a paused rollout only when it is resumed, by whomever. Empty if none would. */
    public String resumption(RolloutId id) {
        var unlimited = new Actor(reader.id(), reader.kind(), reader.region(), reader.roles(), reader.method(),
                reader.onBehalfOf());
        Optional<Long> revision = state.get(Table.ROLLOUTS, id.value()).map(Rollout::revision);
        if (!isPaused(id) || !(new Preview(state, unlimited).outcome(new Command.ResumeRollout(id, REASON),
                revision) instanceof Outcome.Accepted resumed)) {
            return "";
        }
        String regions = events(resumed, Event.RegionRolledBack.class).map(left -> left.region().value()).distinct()
                .collect(Collectors.joining(", "));
        return regions.isEmpty()
                ? ""
                : " When the rollout is resumed, " + regions + " will leave it"
                        + (endedRollouts(resumed, "").isEmpty() ? "." : ", and it will end.")
                        + quarantines(resumed, true);
    }

    /** A version whose analysis failed is quarantined when its rollout ends without a decision about that. */
    private static String quarantines(Outcome.Accepted accepted, boolean alsoRolledBack) {
        return events(accepted, Event.VersionQuarantined.class)
                .filter(bad -> alsoRolledBack || events(accepted, Event.ModelRolledBack.class)
                        .noneMatch(back -> back.model().equals(bad.model()) && back.version().equals(bad.version())))
                .map(bad -> " That will quarantine " + bad.model() + " " + bad.version() + ": " + bad.why() + ".")
                .distinct().collect(Collectors.joining());
    }

    /** A rollout may end only with its vote, which no dry run shows. */
    private String openVote(ModelName model, Outcome.Accepted accepted) {
        RegistryState after = Registry.after(state, accepted, Instant.now());
        return Stream.concat(after.get(Table.LATEST_ROLLOUTS, model.value()).stream().map(latest -> latest.rollout()),
                events(accepted, Event.RegionRolledBack.class).map(Event.RegionRolledBack::rollout)).distinct()
                .flatMap(id -> after.get(Table.ROLLOUTS, id.value()).flatMap(Rollout::rollbackVote).stream())
                .flatMap(id -> after.get(Table.ROLLBACK_VOTES, id.value()).stream())
                .filter(vote -> vote.result() == RollbackVote.Result.OPEN)
                .map(vote -> " The vote on " + vote.model() + " " + vote.version()
                        + " stays open, and may still quarantine that version.")
                .collect(Collectors.joining());
    }

    private String broken(ModelName model, Outcome.Accepted accepted) {
        return warnings(model, accepted).map(words -> " " + words).collect(Collectors.joining());
    }

    /** What a change of the model's targets means beside other models. */
    private Stream<String> warnings(ModelName model, Outcome.Accepted accepted) {
        return Stream.concat(new Ensembles(state, model).brokenBy(accepted).stream(),
                new SegmentFallback(state, model).undoing(accepted).stream());
    }

    private boolean served(ModelName model) {
        return state.all(Table.TARGETS, model + "/").stream().anyMatch(target -> target.stable().isPresent());
    }

    /** Which of the versions that outlast its rollback would now return to this one; empty if none would. */
    public String wayBack(ModelName model, List<VersionId> served, VersionId version, List<Region> regions) {
        if (!(outcome(new Command.RollbackModel(model, Optional.of(version), Optional.empty(), regions,
                REASON)) instanceof Outcome.Accepted after)) {
            return "";
        }
        RegistryState later = Registry.after(state, after, Instant.now());
        String names = served.stream().filter(each -> !each.equals(version))
                .filter(each -> outcome(new Command.RollbackModel(model, Optional.of(each), Optional.empty(), regions,
                        REASON)) instanceof Outcome.Accepted accepted
                        && targets(accepted).anyMatch(
                                target -> target.model().equals(model) && target.stable().equals(Optional.of(version))
                                        && !onlyCanary(model, target.region(), version)
                                        && later.get(Table.TARGETS, Table.key(model, target.region()))
                                                .filter(kept -> kept.names(each)).isPresent()))
                .map(VersionId::value).collect(Collectors.joining(" or "));
        return names.isEmpty()
                ? ""
                : " A rollback of " + names + " would now return to " + version
                        + ". Afterwards it needs another good version that the region has served"
                        + (Segment.heldBy(state, model).isPresent()
                                ? "; without one, users return to their next segment or to the main model."
                                : ", and fails without one.");
    }

    /** The users of a holdback would get such a version, but the region would not return to it. */
    private boolean onlyCanary(ModelName model, Region region, VersionId version) {
        return state.get(Table.TARGETS, Table.key(model, region)).flatMap(ServingTarget::canary)
                .filter(share -> share.version().equals(version)).isPresent()
                && state.get(Table.SERVED, Table.key(model, region, version)).isEmpty();
    }

    /** Whether a rollback that names no version would be accepted. */
    boolean takesBack(ModelName model, List<Region> regions) {
        return outcome(new Command.RollbackModel(model, Optional.empty(), Optional.empty(), regions,
                REASON)) instanceof Outcome.Accepted;
    }

    private String endedRollouts(Outcome.Accepted accepted, String where) {
        return events(accepted, Event.RolloutMoved.class)
                .filter(move -> move.state().ended() || move.state() == Rollout.State.ROLLING_BACK)
                .flatMap(move -> state.get(Table.ROLLOUTS, move.rollout().value()).stream()
                        .filter(rollout -> !rollout.state().ended())
                        .map(rollout -> " The rollout of " + rollout.model() + " " + rollout.version() + " ends"
                                + (move.state() == Rollout.State.SUCCEEDED_PARTLY
                                        ? " once its regions have confirmed or become absent, and the others keep what they serve"
                                        : where)
                                + "."))
                .distinct()
                .collect(Collectors.joining());
    }

    private Stream<String> keeping(VersionRef version, List<Region> asked, Outcome.Accepted accepted) {
        return state.all(Table.TARGETS, version.model() + "/").stream()
                .filter(target -> target.names(version.version()))
                .map(ServingTarget::region).filter(region -> asked.isEmpty() || asked.contains(region))
                .filter(region -> targets(accepted)
                        .noneMatch(target -> target.model().equals(version.model()) && target.region().equals(region)))
                .map(Region::value);
    }

    private String kept(Event.ModelRolledBack back, List<Region> asked, Outcome.Accepted accepted) {
        String regions = keeping(new VersionRef(back.model(), back.version()), asked, accepted)
                .collect(Collectors.joining(", "));
        return regions.isEmpty()
                ? ""
                : " " + regions + " will keep " + back.version() + ", since there is no other good version.";
    }

    /** What the model's next rollout in these regions waits for, and what it ends when it begins; empty if nothing. */
    public String nextRollout(ModelName model, List<Region> regions) {
        return Freeze.active(state, StepGates.clock(state, Instant.now()).time()).stream().map(freeze -> {
            String frozen = regions.stream().filter(region -> freeze.holds(state, model, region)).map(Region::value)
                    .collect(Collectors.joining(", "));
            return frozen.isEmpty()
                    ? ""
                    : freeze.by() + " has frozen rollouts in " + frozen + " (" + freeze.reason()
                            + ") until " + Words.time(freeze.until()) + " UTC. ";
        }).collect(Collectors.joining()) + endedByNext(model)
                + new Ensembles(state, model).servedIn(regions).map(words -> words + " ").orElse("");
    }

    private String endedByNext(ModelName model) {
        return state.get(Table.LATEST_ROLLOUTS, model.value())
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value())).map(former -> {
                    boolean watched = former.state() == Rollout.State.ROLLING_BACK
                            || state.all(Table.REGION_ROLLOUTS, former.id() + "/").stream()
                                    .anyMatch(part -> part.recovery() == RegionRollout.Recovery.WATCHING);
                    return (former.state() == Rollout.State.MONITORING
                            ? "When this rollout begins, the monitoring of " + former.version()
                                    + " ends, and it becomes the stable version. "
                            : "")
                            + (watched
                                    ? "Regions still watch whether users recover from " + former.version()
                                            + ". If this rollout begins before they know, the watch ends without a result, which may alert a person. "
                                    : "");
                }).orElse("");
    }

    private Outcome outcome(Command command) {
        return outcome(command, Optional.empty());
    }

    Outcome outcome(Command command, Optional<Long> seen) {
        return Registry.dryRun(state, new Proposal("console", reader, new NodeId("console"), seen, command),
                StepGates.clock(state, Instant.now()).time());
    }

    /** One decision may change a target twice; the last change counts. */
    private static Stream<Event.TargetChanged> targets(Outcome.Accepted accepted) {
        return events(accepted, Event.TargetChanged.class)
                .collect(Collectors.toMap(target -> Table.key(target.model(), target.region()),
                        target -> target, (first, last) -> last, LinkedHashMap::new))
                .values().stream();
    }

    static <E extends Event> Stream<E> events(Outcome.Accepted accepted, Class<E> type) {
        return accepted.events().stream().filter(type::isInstance).map(type::cast);
    }

    private String serves(Event.TargetChanged target) {
        return target.stable().map(version -> " will serve " + target.model() + " " + version
                + quarantine(target).map(why -> " (quarantined: " + why + ")")
                        .orElse("")
                + target.canary().map(canary -> ", with " + canary.version() + " as the canary.")
                        .orElse(" to everybody."))
                .orElse(" will serve no version of " + target.model() + " any more.");
    }
}
