package io.althing.chaos.users;

import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.log.LogPace;
import io.althing.chaos.sim.log.LogParts;
import io.althing.chaos.sim.log.SimLog;
import io.althing.chaos.sim.part.SimAgent;
import io.althing.chaos.sim.part.SimNode;
import io.althing.chaos.sim.part.SimPeople;
import io.althing.chaos.sim.part.SimPeople.Wish;
import io.althing.chaos.sim.promise.Promises;
import io.althing.chaos.sim.time.Agenda;
import io.althing.chaos.sim.time.Dice;
import io.althing.chaos.sim.time.SimClock;
import io.althing.chaos.sim.time.SimNetwork;
import io.althing.policy.PolicyFile;
import io.althing.registry.Lineage;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.Command;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** One region: a node with the real registry and controller, and the real agent with its gateway, in simulated time. */
final class Town {
    /** What serves from the beginning, and what is rolled out. */
    static final VersionId STABLE = new VersionId("v1");
    static final VersionId NEXT = new VersionId("v2");
    private static final Region REGION = Library.REGIONS.get(0);
    /** Agreed time passes by no more than this with each tick. */
    private static final Duration TICK = Duration.ofMillis(500);
    private static final long MINUTE = 60_000_000_000L;
    private static final String GLOBAL = """
            apiVersion: althing.io/v1
            kind: GlobalPolicy
            metadata: {owner: simulation}
            spec: {waves: [[%s]]}
            """.formatted(REGION);

    private final Agenda agenda;
    private final Promises promises;
    private final SimLog log;
    private final SimNode node;
    private final SimAgent agent;
    private final SimPeople people;
    private final Genesis genesis;
    private Optional<Served> served = Optional.empty();
    private int rollouts;

    Town(Agenda agenda, Dice dice, Library library, String policy, Served.World world) {
        this.agenda = agenda;
        var codecs = library.codecs();
        this.promises = new Promises(agenda, codecs.proposals());
        var network = new SimNetwork(agenda, dice.of("network"),
                new SimNetwork.Quality(Duration.ofMillis(1), Duration.ofMillis(5), 0));
        var parts = new LogParts(agenda, network, dice.of("log"), LogPace.standard(), library.signatures(), codecs,
                promises);
        this.log = new SimLog(parts);
        var clock = new SimClock(agenda, dice.of("clock").between(0, 1L << 40));
        this.node = new SimNode(parts, log, log.add("node-" + REGION, clock), clock,
                new SimNode.Pulse(TICK, promises));
        this.agent = new SimAgent(REGION, new SimAgent.Dependencies(agenda, promises, codecs.json(),
                library.keys(REGION).signer(), dice.of("agent")),
                new SimAgent.Habits(Duration.ofSeconds(4), Duration.ofSeconds(2), place -> {
                    var now = new Served(place, world);
                    served = Optional.of(now);
                    return now;
                }, read(policy)), node);
        this.people = new SimPeople(agenda, dice.of("people"), List.of(node));
        this.genesis = new Genesis(Library.CLUSTER, "simulated.example/audit",
                List.of(new Genesis.Member(new NodeId("node-" + REGION), REGION, "simulated:1")),
                new TreeMap<>(Map.of(REGION, library.keys(REGION).open())), "log key");
    }

    /** A policy file's text as the agent of the region reads it. */
    static PolicyFile.Result read(String text) {
        PolicyFile.Result read = PolicyFile.read("policy.yaml",
                text.replace("REGION", REGION.value()).getBytes(StandardCharsets.UTF_8));
        if (read instanceof PolicyFile.Result.Faulty faulty) {
            throw new IllegalArgumentException(faulty.text());
        }
        return read;
    }

    /** Until the first version of every model serves; what did not come about, if something did not. */
    Optional<String> found(List<ModelName> models) {
        if (!until(MINUTE, () -> log.leader().isPresent())) {
            return Optional.of("no leader was elected");
        }
        var itself = new Actor("node-" + REGION, Actor.Kind.NODE, Optional.of(REGION), List.of(Actor.Role.NODE),
                "token", Optional.empty());
        ask(itself, new Command.FormCluster(genesis));
        until(MINUTE, () -> read(s -> s.get(Table.GENESIS, Table.ONLY)).isPresent());
        agent.restart();
        for (ModelName model : models) {
            ask(SimPeople.ADAM, new Command.CreateModel(model, "", "adam"));
            until(MINUTE, () -> read(s -> s.get(Table.MODELS, model.value())).isPresent());
            for (VersionId version : List.of(STABLE, NEXT)) {
                ask(SimPeople.ADAM, version(model, version));
                until(MINUTE, () -> read(s -> s.get(Table.VERSIONS, Table.key(model, version))).isPresent());
                ask(itself, new Command.ConfirmArtifacts(model, version, REGION));
            }
        }
        var global = (PolicyFile.Result.ForAll) read(GLOBAL);
        ask(SimPeople.ADAM, new Command.ProposeGlobalPolicy(global.policy(), global.file()));
        if (!until(MINUTE, () -> read(s -> s.get(Table.POLICY_STATE, Table.ONLY)).map(PolicyState::active)
                .equals(Optional.of(1L)))) {
            return Optional.of("no policies were agreed");
        }
        for (ModelName model : models) {
            RolloutId first = rollOut(model, STABLE);
            var operator = new Operator(this, first, 0);
            operator.begin();
            if (!until(10 * MINUTE, () -> operator.rollout().filter(r -> r.state().ended()).isPresent())) {
                return Optional.of("the first version did not come into service: " + operator.rollout());
            }
        }
        return Optional.empty();
    }

    private static Command version(ModelName model, VersionId id) {
        var artifact = new Artifact("model", "simulated", Blob.of(id.value().getBytes(StandardCharsets.UTF_8)).digest(),
                2);
        return new Command.RegisterVersion(model, id, "", List.of(artifact), Models.SCHEMA, Lineage.unknown(),
                new TreeMap<>());
    }

    /** Asks for a rollout. */
    RolloutId rollOut(ModelName model, VersionId version) {
        var id = new RolloutId("01JAAAAAAAAAAAAAAAAAAAA" + String.format(Locale.ROOT, "%03d", rollouts++));
        ask(SimPeople.OLGA, new Command.RequestRollout(id, model, version, List.of(), "a life"));
        return id;
    }

    void ask(Actor actor, Command command) {
        people.ask(Wish.of(actor, command));
    }

    void ask(Wish wish) {
        people.ask(wish);
    }

    /** What the registry says. */
    <T> Optional<T> read(Function<RegistryState, Optional<T>> query) {
        return log.replicas().stream().findFirst().flatMap(replica -> query.apply(replica.state()));
    }

    /** Lets time pass until something holds, but no longer than that; whether it holds. A broken promise ends the wait. */
    boolean until(long most, BooleanSupplier holds) {
        long end = agenda.now() + most;
        while (promises.first().isEmpty() && !holds.getAsBoolean()) {
            if (agenda.next().filter(at -> at <= end).isEmpty()) {
                return false;
            }
            agenda.step();
        }
        return promises.first().isEmpty();
    }

    Agenda agenda() {
        return agenda;
    }

    Promises promises() {
        return promises;
    }

    SimAgent agent() {
        return agent;
    }

    static Region region() {
        return REGION;
    }

    /** The gateway that runs now. */
    Optional<Served> served() {
        return agent.up() ? served : Optional.empty();
    }
}
