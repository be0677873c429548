package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Plays a table's cell in a town where v1 serves. Commas part the acts; an act is a verb, then versions and regions ({@code ap}, {@code eu},
 * {@code us}). It concerns the rollout that was requested last, or the n-th after {@code in n}. Policies come first, and hold where no region is named
 * for all. Checks are acts too: {@code refuse ACT} and {@code why [REGION]} take up a cause, which {@code has}, {@code lacks} and {@code advises} look at.
 */
final class Script {
    private final List<RolloutId> rollouts = new ArrayList<>();
    private final List<UnaryOperator<RegionPolicy>> policies = new ArrayList<>();
    private UnaryOperator<GlobalPolicy> global = UnaryOperator.identity();
    private Town town = Town.serving();
    private int current;
    private Cause why = new Cause.Text("");

    private record Act(String text, String verb, String rest) {
        static Act of(String text) {
            String[] words = (text.strip() + " ").split(" ", 2);
            return new Act(text.strip(), words[0], words[1].strip());
        }

        List<Region> regions() {
            return Script.regions(rest);
        }

        List<Region> regionsOrAll() {
            return regions().isEmpty() ? Town.REGIONS : regions();
        }

        Region region() {
            return regions().getFirst();
        }

        VersionId version() {
            return versions(rest).findFirst().orElseThrow();
        }

        String word() {
            return rest.split(" ", 2)[0];
        }
    }

    private record Ask(Actor actor, Optional<Long> revision, Command command) {}

    static Town played(String acts) {
        var script = new Script();
        Stream.of(acts.split(",")).map(Act::of).forEach(script::play);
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

    private RolloutId id() {
        return rollouts.get(current);
    }

    private void follow(RolloutId id) {
        current = rollouts.size();
        rollouts.add(id);
    }

    private void play(Act act) {
        switch (act.verb()) {
            case "policy" -> policy(Act.of(act.rest()));
            case "agree" -> town.agrees(change(Act.of(act.rest())).apply(Papers.regionPolicy(act.region())));
            case "register" -> register(Town.version(act.version()));
            case "register-with-other-inputs" -> register(withOtherInputs(Town.version(act.version())));
            case "live" -> follow(town.live(act.version()));
            case "request" -> follow(town.requests(act.version(), act.regions().toArray(Region[]::new)));
            case "rollout" -> follow(town.rollout(act.version(), act.regions().toArray(Region[]::new)));
            case "in" -> current = Integer.parseInt(act.word()) - 1;
            case "advance" -> act.regions().forEach(region -> town.advance(id(), region));
            case "pass" -> town.passed(id(), act.region(), true);
            case "promote" -> act.regions().forEach(region -> town.promote(id(), region));
            case "monitored" -> act.regions().forEach(region -> town.monitored(id(), region));
            case "confirm" -> act.regionsOrAll().forEach(town::confirm);
            case "unservable" -> town.cannotServe(act.region(), act.version(), "its server is away");
            case "absent" -> town.absent(act.region());
            case "wait" -> town.passes(Duration.parse("PT" + act.word()).toMillis());
            case "noon" -> town.at(Town.NOON.plusSeconds(act.rest().isEmpty() ? 0 : Long.parseLong(act.word())));
            case "vote-keep", "vote-rollback" -> act.regions().forEach(region -> town.does(Town.agent(region),
                    Papers.vote(town.rollout(id()).rollbackVote().orElseThrow(), region,
                            act.verb().equals("vote-keep") ? Vote.Choice.KEEP : Vote.Choice.ROLLBACK,
                            Papers.evidence(1, 0))));
            default -> check(act);
        }
    }

    private void check(Act act) {
        switch (act.verb()) {
            case "serves" -> assertThat(act.regionsOrAll()).as(act.text())
                    .extracting(region -> words(town.target(region))).containsOnly(act.word());
            case "state" -> assertThat(town.rollout(id()).state()).hasToString(act.rest());
            case "phase" ->
                assertThat(town.part(id(), act.region()).phase()).as(act.text()).hasToString(Act.of(act.rest()).rest());
            case "waits" -> assertThat(town.waits(id(), act.region())).isEqualTo(Act.of(act.rest()).rest());
            case "quarantined" -> assertThat(town.stored(act.version()).quarantineCause()).as(act.text()).isPresent();
            case "unquarantined" -> assertThat(town.stored(act.version()).quarantineCause()).as(act.text()).isEmpty();
            case "why" ->
                why = act.regions().isEmpty() ? town.rollout(id()).cause() : town.part(id(), act.region()).cause();
            case "has" -> assertCause(why).has(kind(act.word()), facts(act));
            case "lacks" -> assertCause(why).lacks(kind(act.word()), facts(act));
            case "advises" -> assertThat(String.join("; ", Causes.advisedRollbacks(why))).isEqualTo(act.rest());
            case "refuse" -> {
                Outcome outcome = send(Act.of(act.rest()));
                assertThat(outcome).as(act.text()).isInstanceOf(Outcome.Rejected.class);
                why = ((Outcome.Rejected) outcome).rejection().why();
            }
            default -> assertThat(send(act)).as(act.text()).isInstanceOf(Outcome.Accepted.class);
        }
    }

    /** Such as {@code v1+v3} for a canary of v3 beside v1, and {@code v1+v3@98} in a monitoring. */
    private static String words(ServingTarget target) {
        return target.stable().map(VersionId::value).orElse("nothing") + target.canary()
                .map(share -> "+" + share.version()
                        + (share.weightBasisPoints() > 5_000 ? "@" + share.weightBasisPoints() / 100 : ""))
                .orElse("");
    }

    private static Object kind(String name) {
        try {
            return name.equals(name.toUpperCase(Locale.ROOT))
                    ? Optional.ofNullable(Refusal.all().get(name)).orElseThrow()
                    : Class.forName(Cause.class.getName() + "$" + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("no such cause: " + name, e);
        }
    }

    private static Object[] facts(Act act) {
        return Stream.of(act.rest().split(" ")).skip(1)
                .map(word -> regions(word).isEmpty() ? word : regions(word).getFirst()).toArray();
    }

    private Outcome send(Act act) {
        Ask ask = switch (act.verb()) {
            case "rollback" -> by(OPERATOR, rollback(act.text()));
            case "abort" -> by(OPERATOR, new Command.AbortRollout(id(), "doubts"));
            case "stop" -> by(OPERATOR, new Command.StopServing(DIGITS, act.regions(), "a break"));
            case "lift" -> by(OPERATOR, new Command.LiftQuarantine(DIGITS, act.version(), "it is fine"));
            case "start" -> by(OPERATOR, request(act));
            case "start-by-own" -> by(limited(act.regions()), request(act));
            case "hold" -> by(limited(act.regions()), new Command.HoldRegion(act.region(), "moving"));
            case "return" -> by(Town.ADMIN, new Command.ReturnRegion(act.region(), "back"));
            case "give-up" -> by(Town.CONTROLLER, new Command.GiveUpRegion(act.region()));
            case "pause" -> by(OPERATOR, new Command.PauseRollout(id(), "lunch"));
            case "open-vote" -> by(OPERATOR, new Command.CallRollbackVote(id(), "doubts"));
            case "resume" -> seen(OPERATOR, new Command.ResumeRollout(id(), "go on"));
            case "approve" ->
                seen(Town.APPROVER, new Command.ApproveRollout(id(), Command.ApprovalMeaning.APPROVE, ""));
            case "reject" ->
                seen(Town.APPROVER, new Command.ApproveRollout(id(), Command.ApprovalMeaning.REJECT, "not now"));
            default -> by(Town.agent(act.region()), report(act, act.region()));
        };
        return town.asks(ask.actor(), ask.revision(), ask.command());
    }

    private Command report(Act act, Region region) {
        return switch (act.verb()) {
            case "fail" -> Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id(), region);
            case "journal" -> Papers.alone(region, id(), 1, true);
            case "invalid" ->
                new Command.ReportFinding(id(), region, Finding.INVALID, "accuracy 0.41", Town.signed(region));
            case "recovered", "unwell" ->
                new Command.ReportRecovery(id(), region, act.verb().equals("recovered"), "errors", Town.signed(region));
            default -> throw new IllegalArgumentException("no such act: " + act.text());
        };
    }

    private Command request(Act act) {
        return new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, act.version(), act.regions(), "");
    }

    private static Ask by(Actor actor, Command command) {
        return new Ask(actor, Optional.empty(), command);
    }

    private Ask seen(Actor actor, Command command) {
        return new Ask(actor, Optional.of(town.rollout(id()).revision()), command);
    }

    /** An operator whose token is for these regions. */
    private static Actor limited(List<Region> regions) {
        return new Actor("erik", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of(), regions)));
    }

    private void policy(Act act) {
        if (act.verb().equals("untrusting")) {
            global = policy -> Papers.untrusting(policy, 1);
        } else {
            policies.add(policy -> act.regionsOrAll().contains(policy.region()) ? change(act).apply(policy) : policy);
        }
        town = Town.serving(policy -> policies.stream().reduce(policy, (so, next) -> next.apply(so), (_, last) -> last),
                global);
    }

    private static UnaryOperator<RegionPolicy> change(Act act) {
        return policy -> switch (act.verb()) {
            case "all-at-once" -> policy.withSteps(List.of(new Step.SetWeight(10_000)));
            case "mirror" -> policy.withSteps(
                    List.of(new Step.Mirror(5_000), new Step.Pause(Optional.of(2_000L)), new Step.SetWeight(10_000)));
            case "monitoring" -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000));
            case "no-holdback" -> policy.with(new RegionPolicy.Monitoring(0, 86_400_000));
            case "no-approvals" -> Papers.approvedBy(0, policy);
            case "after-ap" -> policy.with(new RegionPolicy.Gates(1, 60_000, List.of(AP)));
            case "after-ap-monitored" -> policy.with(
                    new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER, List.of(AP), Optional.empty(),
                            List.of()));
            case "skew" -> policy.with(
                    new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER, List.of(), Optional.of(1),
                            List.of()));
            case "validation" ->
                policy.with(new RegionPolicy.Validation(Blob.of("x".getBytes(StandardCharsets.UTF_8)).digest(),
                        List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9")))));
            default -> throw new IllegalArgumentException("no such policy: " + act.text());
        };
    }

    /** A version that is newer than the town's three. */
    private void register(Command.RegisterVersion version) {
        town.at(Town.NOON);
        town.does(OPERATOR, version);
        List.of(AP, EU).forEach(region -> town.does(Town.node(region),
                new Command.ConfirmArtifacts(DIGITS, version.version(), region)));
    }

    private static Command.RegisterVersion withOtherInputs(Command.RegisterVersion v) {
        var inputs = List.of(new IoSchema.Tensor("pixels", "FP32", List.of(-1L, 784L)));
        return new Command.RegisterVersion(DIGITS, v.version(), "", v.artifacts(),
                new IoSchema(inputs, v.ioSchema().outputs()),
                v.lineage(), v.metrics());
    }
}
