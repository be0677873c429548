package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Applied;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Three regions and their people, with a registry in memory: the place where the registry's rules are told as stories. A signature is
 * the word {@code signed} followed by the region whose key made it.
 */
public final class Town {
    public static final Region AP = new Region("ap-south");
    public static final Region EU = new Region("eu-west");
    public static final Region US = new Region("us-east");
    public static final List<Region> REGIONS = List.of(AP, EU, US);
    public static final ModelName DIGITS = new ModelName("digits");
    public static final VersionId V1 = new VersionId("v1");
    public static final VersionId V2 = new VersionId("v2");
    public static final VersionId V3 = new VersionId("v3");
    public static final Actor OPERATOR = person("olga", Actor.Role.OPERATOR);
    public static final Actor APPROVER = person("anna", Actor.Role.APPROVER);
    public static final Actor ADMIN = person("adam", Actor.Role.ADMIN);
    public static final Actor CONTROLLER = new Actor("controller", Actor.Kind.CONTROLLER, Optional.empty(),
            List.of(Actor.Role.CONTROLLER), "in-process", Optional.empty());

    /** Told of all that a town accepts on this thread. */
    public static final ThreadLocal<BiConsumer<Command, List<Event>>> WITNESS = ThreadLocal
            .withInitial(() -> (command, events) -> {});

    private final Registry registry = new Registry(
            (key, statement, signature) -> signature.value().equals("signed " + key));
    private final MapState state = new MapState();
    private final List<Proposal> asked = new ArrayList<>();
    /** A time at which nothing has happened yet. */
    public static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private long index;
    private int ids;
    private List<Event> last = List.of();

    /** Every kind of command. */
    public static List<Class<?>> commands() {
        return kinds(Command.class).toList();
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(Town::kinds) : Stream.of(type);
    }

    /** A town whose cluster is formed. */
    public static Town formed() {
        var town = new Town();
        town.does(node(AP), new Command.FormCluster(genesis()));
        return town;
    }

    /** Three regions with a node each. */
    public static Genesis genesis() {
        var keys = new TreeMap<Region, String>();
        REGIONS.forEach(r -> keys.put(r, "key of " + r));
        List<Genesis.Member> seeds = REGIONS.stream()
                .map(r -> new Genesis.Member(new NodeId("node-" + r), r, "127.0.0.1:1" + REGIONS.indexOf(r))).toList();
        return new Genesis("town", "town.example/audit", seeds, keys, "log key");
    }

    /** A town with a model of three versions, all ready. */
    public static Town withModel() {
        Town town = formed();
        town.does(OPERATOR, new Command.CreateModel(DIGITS, "handwritten digits", "olga"));
        for (VersionId version : List.of(V1, V2, V3)) {
            town.does(OPERATOR, version(version));
            town.does(node(AP), new Command.ConfirmArtifacts(DIGITS, version, AP));
            town.does(node(EU), new Command.ConfirmArtifacts(DIGITS, version, EU));
        }
        return town;
    }

    /** A town with an agreed policy in which v1 serves everywhere. */
    public static Town serving() {
        return serving(1);
    }

    /** The same where rollouts need so many approvals. */
    public static Town serving(int approvals) {
        return serving(policy -> Papers.approvedBy(approvals, policy), policy -> policy);
    }

    /** The same under other policies. */
    public static Town serving(UnaryOperator<RegionPolicy> regions, UnaryOperator<GlobalPolicy> global) {
        Town town = withModel();
        GlobalPolicy all = global.apply(Papers.global().policy());
        town.does(ADMIN, new Command.ProposeGlobalPolicy(all,
                Blob.of(all.toString().getBytes(StandardCharsets.UTF_8))));
        REGIONS.forEach(r -> town.does(agent(r), Papers.policy(regions.apply(Papers.regionPolicy(r)))));
        town.does(CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        REGIONS.forEach(r -> town.does(agent(r), Papers.accept(r, 1, 1)));
        RolloutId first = town.rollout(V1);
        REGIONS.forEach(r -> town.advance(first, r));
        town.confirmAll();
        return town;
    }

    /** A person with one role. */
    public static Actor person(String id, Actor.Role role) {
        return new Actor(id, Actor.Kind.PERSON, Optional.empty(), List.of(role), "token", Optional.empty());
    }

    /** The agent of a region. */
    public static Actor agent(Region region) {
        return new Actor("agent-" + region, Actor.Kind.AGENT, Optional.of(region), List.of(Actor.Role.AGENT), "token",
                Optional.empty());
    }

    /** The node of a region. */
    public static Actor node(Region region) {
        return new Actor("node-" + region, Actor.Kind.NODE, Optional.of(region), List.of(Actor.Role.NODE), "token",
                Optional.empty());
    }

    /** The signature a region's own key makes. */
    public static Signature signed(Region region) {
        return new Signature("signed key of " + region);
    }

    /** A version to register. */
    public static Command.RegisterVersion version(VersionId id) {
        var tensor = new IoSchema.Tensor("input", "FP32", List.of(-1L, 64L));
        var artifact = new Artifact("model.onnx", "onnx", Blob.of(id.value().getBytes(StandardCharsets.UTF_8)).digest(),
                2);
        return new Command.RegisterVersion(DIGITS, id, "", List.of(artifact),
                new IoSchema(List.of(tensor), List.of(new IoSchema.Tensor("output", "FP32", List.of(-1L, 10L)))),
                Lineage.unknown(), new TreeMap<>());
    }

    /** What becomes of the command; the state takes it in. */
    public Outcome asks(Actor actor, Optional<Long> revision, Command command) {
        index++;
        var proposal = new Proposal("request-" + index, actor, new NodeId("node-a"), revision, command);
        asked.add(proposal);
        Registry.Decision decision = registry.apply(state, proposal, new Applied(index, now, now));
        state.take(decision.delta());
        last = decision.outcome() instanceof Outcome.Accepted accepted ? accepted.events() : List.of();
        WITNESS.get().accept(command, last);
        return decision.outcome();
    }

    /** Does what must be accepted. */
    public List<Event> does(Actor actor, Command command) {
        return accepted(asks(actor, Optional.empty(), command));
    }

    /** Does, with the revision it saw, what must be accepted. */
    public List<Event> doesAt(Actor actor, long revision, Command command) {
        return accepted(asks(actor, Optional.of(revision), command));
    }

    /** Is refused, and says why. */
    public Rejection refused(Actor actor, Command command) {
        Outcome outcome = asks(actor, Optional.empty(), command);
        assertThat(outcome).isInstanceOf(Outcome.Rejected.class);
        return ((Outcome.Rejected) outcome).rejection();
    }

    private static List<Event> accepted(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Accepted.class);
        return ((Outcome.Accepted) outcome).events();
    }

    /** Lets agreed time pass, as ticks of at most half a second. */
    public void passes(long millis) {
        for (long left = millis; left > 0; left -= 500) {
            does(CONTROLLER, new Command.Tick(Math.min(left, 500)));
        }
    }

    /** Requests a rollout of the version, everywhere unless regions are named, and despite a quarantine. */
    public RolloutId requests(VersionId version, Region... regions) {
        var id = new RolloutId(ulid());
        var request = new Command.RequestRollout(id, DIGITS, version, List.of(regions), "better");
        boolean again = stored(version).quarantine().isPresent();
        does(OPERATOR, again ? request.evenIfQuarantined() : request);
        return id;
    }

    /** Requests a rollout and, where it needs one, approves it. */
    public RolloutId rollout(VersionId version, Region... regions) {
        RolloutId id = requests(version, regions);
        for (Actor approver : List.of(APPROVER, person("abel", Actor.Role.APPROVER))) {
            if (rollout(id).state() == Rollout.State.AWAITING_APPROVAL) {
                doesAt(approver, rollout(id).revision(),
                        new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
            }
        }
        return id;
    }

    /** Takes the region's next step, which must be open. */
    public List<Event> advance(RolloutId rollout, Region region) {
        if (waits(rollout, region).equals("silent")) {
            returns(rollout, region);
        }
        int step = StepGates.nextStep(state, rollout, region).orElseThrow();
        return does(CONTROLLER, new Command.AdvanceRegion(rollout, region, step));
    }

    /** Has the region report its present step as passed. */
    public void passed(RolloutId rollout, Region region, boolean promotable) {
        RegionRollout part = part(rollout, region);
        does(agent(region), new Command.ReportStepPassed(rollout, region, part.step(),
                Papers.evidence(part.lastCheck() + 1, 0), promotable, signed(region)));
    }

    /** The region passes so many steps, each after a pause of two seconds. */
    void climb(RolloutId rollout, Region region, int steps) {
        for (int step = 0; step < steps; step++) {
            passes(2_000);
            passed(rollout, region, true);
            advance(rollout, region);
        }
    }

    /** The region proposes the policy in place of the one it proposed last. */
    public void proposes(RegionPolicy policy) {
        long present = state.get(Table.REGION_POLICIES, policy.region().value()).map(RegionPolicyFile::revision)
                .orElse(0L);
        does(agent(policy.region()), Papers.policy(policy, present));
    }

    /** The region's policy is agreed on in place of the one it has. */
    public void agrees(RegionPolicy policy) {
        proposes(policy);
        PolicyState now = state.get(Table.POLICY_STATE, Table.ONLY).orElseThrow();
        does(CONTROLLER, new Command.AssembleCandidate(now.active() + 1, 600_000));
        REGIONS.stream().limit(2)
                .forEach(r -> does(agent(r), Papers.accept(r, now.active() + 1, now.attempts() + 1)));
    }

    /** The region reports that it cannot serve the version. */
    public void cannotServe(Region region, VersionId version, String why) {
        does(agent(region),
                new Command.ReportUnservable(DIGITS, region, target(region).index(), version, why, signed(region)));
    }

    /** The rule by which the region's next step waits, or "nothing". */
    public String waits(RolloutId rollout, Region region) {
        return StepGates.next(state, rollout, region, agreed()).map(Wait::rule).orElse("nothing");
    }

    /** The region's agent is heard again, and the time for its news passes. */
    public void returns(RolloutId rollout, Region region) {
        heartbeat(region);
        for (int second = 0; second < 30 && waits(rollout, region).equals("silent"); second++) {
            passes(1_000);
        }
    }

    public void heartbeat(Region region) {
        does(agent(region), new Command.SendHeartbeat(region));
    }

    /** Two people declare the region absent. */
    public void absent(Region region) {
        does(OPERATOR, new Command.DeclareRegionAbsent(region, "fire"));
        does(ADMIN, new Command.DeclareRegionAbsent(region, "seen it"));
    }

    /** Sets the leader's clock. */
    public void at(Instant time) {
        now = time;
    }

    /** The region has compared the version with the one before for long enough. */
    public void monitored(RolloutId rollout, Region region) {
        int steps = Papers.regionPolicy(region).steps().size();
        does(agent(region), new Command.ReportStepPassed(rollout, region, steps,
                Papers.evidence(part(rollout, region).lastCheck() + 1, 0), true, signed(region)));
    }

    /** Every region reports that its target is active. */
    public void confirmAll() {
        REGIONS.forEach(this::confirm);
    }

    /** The region reports that its target is active. */
    public void confirm(Region region) {
        ServingTarget target = target(region);
        if (!target.confirmed()) {
            does(agent(region), new Command.ReportActual(DIGITS, region, new ServingTarget.Actual(target.index(),
                    target.stable(), target.canary().map(CanaryShare::version),
                    target.canary().map(CanaryShare::weightBasisPoints).orElse(0), now),
                    "", signed(region)));
        }
    }

    /** The region takes every step that is left, each with a good report, and confirms each. */
    public void promote(RolloutId rollout, Region region) {
        while (part(rollout, region).open()) {
            if (part(rollout, region).phase() == RegionRollout.Phase.CANARY) {
                passes(2_000);
                passed(rollout, region, true);
            }
            advance(rollout, region);
            confirm(region);
        }
    }

    /** Rolls the version out until every region of the rollout serves it. */
    public RolloutId live(VersionId version) {
        RolloutId id = rollout(version);
        promote(id, AP);
        promote(id, US);
        passes(1_000);
        promote(id, EU);
        return id;
    }

    /** An operator rolls the version back, or that of the latest rollout. */
    public Command.RollbackModel rollback(Optional<VersionId> version, Region... regions) {
        return new Command.RollbackModel(DIGITS, version, Optional.empty(), List.of(regions), "harm");
    }

    /** Everything that was asked so far, in order. */
    public List<Proposal> asked() {
        return List.copyOf(asked);
    }

    public RegistryState state() {
        return state;
    }

    public List<Event> last() {
        return last;
    }

    public long agreed() {
        return state.get(Table.CLOCK, Table.ONLY).map(Clock::agreedMillis).orElse(0L);
    }

    public Rollout rollout(RolloutId id) {
        return state.get(Table.ROLLOUTS, id.value()).orElseThrow();
    }

    public RegionRollout part(RolloutId id, Region region) {
        return state.get(Table.REGION_ROLLOUTS, Table.key(id, region)).orElseThrow();
    }

    public ServingTarget target(Region region) {
        return state.get(Table.TARGETS, Table.key(DIGITS, region)).orElseThrow();
    }

    public RollbackVote rollbackVote(RollbackVoteId id) {
        return state.get(Table.ROLLBACK_VOTES, id.value()).orElseThrow();
    }

    public ModelVersion stored(VersionId version) {
        return state.get(Table.VERSIONS, Table.key(DIGITS, version)).orElseThrow();
    }

    /** A fresh identity. */
    public String ulid() {
        return "01JAAAAAAAAAAAAAAAAAAAA" + (char) ('A' + ids / 100) + String.format(Locale.ROOT, "%02d", ids++ % 100);
    }

}
