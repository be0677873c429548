package io.althing.registry;

import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;

import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plays a table's cell in a town where v1 serves. Commas part the acts; an act is a verb, then versions and regions ({@code ap}, {@code eu},
 * {@code us}). It concerns the latest rollout.
 */
final class Script {
    private final List<RolloutId> rollouts = new ArrayList<>();
    private Town town = Town.serving();

    static Town played(String acts) {
        var script = new Script();
        Stream.of(acts.split(",")).map(String::strip).forEach(script::play);
        return script.town;
    }

    /** The version's newest rollout. */
    static Rollout rollout(Town town, String version) {
        return town.state().all(Table.ROLLOUTS, "").stream().filter(r -> r.version().value().equals(version)).toList()
                .getLast();
    }

    /** Such as {@code rollback v2 ap to v1}. */
    static Command.RollbackModel rollback(String act) {
        List<String> halves = List.of(act.split(" to "));
        return new Command.RollbackModel(DIGITS, versions(halves.getFirst()).findFirst(),
                halves.stream().skip(1).flatMap(Script::versions).findFirst(), regions(act), "harm");
    }

    static List<Region> regions(String act) {
        return Stream.of(act.split(" "))
                .flatMap(word -> Town.REGIONS.stream().filter(region -> region.value().startsWith(word + "-")))
                .toList();
    }

    private static Stream<VersionId> versions(String act) {
        return Stream.of(act.split(" ")).filter(word -> word.matches("v\\d")).map(VersionId::new);
    }

    private void play(String act) {
        List<Region> regions = regions(act);
        Optional<VersionId> version = versions(act).findFirst();
        switch (act.split(" ", 2)[0]) {
            case "all-at-once" -> town = Town.serving(
                    p -> regions.contains(p.region())
                            ? p.withSteps(List.of(new RegionPolicy.Step.SetWeight(10_000)))
                            : p,
                    g -> g);
            case "register" -> register(Town.version(version.orElseThrow()));
            case "register-with-other-inputs" -> register(withOtherInputs(Town.version(version.orElseThrow())));
            case "live" -> rollouts.add(town.live(version.orElseThrow()));
            case "request" -> rollouts.add(town.requests(version.orElseThrow()));
            case "rollout" -> rollouts.add(town.rollout(version.orElseThrow(), regions.toArray(Region[]::new)));
            case "reject" -> town.doesAt(Town.APPROVER, town.rollout(rollouts.getLast()).revision(),
                    new Command.ApproveRollout(rollouts.getLast(), Command.ApprovalMeaning.REJECT, "not now"));
            case "advance" -> regions.forEach(region -> town.advance(rollouts.getLast(), region));
            case "promote" -> regions.forEach(region -> town.promote(rollouts.getLast(), region));
            case "confirm" -> (regions.isEmpty() ? Town.REGIONS : regions).forEach(town::confirm);
            case "monitored" -> regions.forEach(region -> town.monitored(rollouts.getLast(), region));
            case "pause" -> town.does(OPERATOR, new Command.PauseRollout(rollouts.getLast(), "lunch"));
            case "resume" -> town.doesAt(OPERATOR, town.rollout(rollouts.getLast()).revision(),
                    new Command.ResumeRollout(rollouts.getLast(), "go on"));
            case "wait" -> town.passes(Duration.parse("PT" + act.split(" ", 2)[1]).toMillis());
            case "fail" -> town.does(Town.agent(regions.getFirst()), Papers.failedAnalysis(town,
                    new RollbackVoteId(town.ulid()), rollouts.getLast(), regions.getFirst()));
            case "vote-keep", "vote-rollback" -> regions.forEach(region -> town.does(Town.agent(region),
                    Papers.vote(town.rollout(rollouts.getLast()).rollbackVote().orElseThrow(), region,
                            act.startsWith("vote-keep") ? Vote.Choice.KEEP : Vote.Choice.ROLLBACK,
                            Papers.evidence(1, 0))));
            case "recovered", "unwell" ->
                regions.forEach(region -> town.does(Town.agent(region), new Command.ReportRecovery(
                        rollouts.getLast(), region, act.startsWith("recovered"), "errors", Town.signed(region))));
            case "hold" -> town.does(limited(regions), new Command.HoldRegion(regions.getFirst(), "moving"));
            case "absent" -> town.absent(regions.getFirst());
            case "request-by-own" ->
                town.does(limited(regions), new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS,
                        version.orElseThrow(), regions, ""));
            case "monitoring", "monitoring-without-holdback" -> town = Town.serving(p -> regions.contains(p.region())
                    ? Papers.approvedBy(0, p)
                            .with(new RegionPolicy.Monitoring(act.contains("without") ? 0 : 200, 86_400_000))
                    : Papers.approvedBy(0, p), g -> g);
            case "abort" -> town.does(OPERATOR, new Command.AbortRollout(rollouts.getLast(), "doubts"));
            case "stop" -> town.does(OPERATOR, new Command.StopServing(DIGITS, regions, "a break"));
            case "rollback" -> town.does(OPERATOR, rollback(act));
            case "unservable" -> town.cannotServe(regions.getFirst(), version.orElseThrow(), "its server is away");
            default -> throw new IllegalArgumentException("no such act: " + act);
        }
    }

    /** A version that is newer than the town's three. */
    private void register(Command.RegisterVersion version) {
        town.at(Town.NOON);
        town.does(OPERATOR, version);
        List.of(Town.AP, Town.EU).forEach(
                region -> town.does(Town.node(region),
                        new Command.ConfirmArtifacts(DIGITS, version.version(), region)));
    }

    private static Command.RegisterVersion withOtherInputs(Command.RegisterVersion v) {
        var inputs = List.of(new IoSchema.Tensor("pixels", "FP32", List.of(-1L, 784L)));
        return new Command.RegisterVersion(DIGITS, v.version(), "", v.artifacts(),
                new IoSchema(inputs, v.ioSchema().outputs()),
                v.lineage(), v.metrics());
    }

    /** An operator whose token is for these regions. */
    private static Actor limited(List<Region> regions) {
        return new Actor("erik", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(),
                Optional.of(new Actor.Limits(List.of(), regions)));
    }
}
