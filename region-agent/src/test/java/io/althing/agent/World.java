package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.Signer;
import io.althing.codec.Codecs;
import io.althing.keys.SigningKey;
import io.althing.policy.PolicyFile;
import io.althing.registry.Lineage;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.store.Consistency;
import io.althing.store.Ed25519Check;
import io.althing.store.MemoryStore;
import io.althing.store.Read;
import io.althing.store.RegistryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Three regions with their agents around one registry in memory, on a clock moved by hand, under policies of their own. */
public final class World implements AutoCloseable {
    public static final Region AP = new Region("ap-south");
    public static final Region EU = new Region("eu-west");
    public static final Region US = new Region("us-east");
    static final List<Region> REGIONS = List.of(AP, EU, US);
    public static final ModelName DIGITS = new ModelName("digits");
    static final VersionId V1 = new VersionId("v1");
    public static final VersionId V2 = new VersionId("v2");
    static final VersionId V3 = new VersionId("v3");
    static final Map<VersionId, Double> ACCURACY = Map.of(V1, 0.95, V2, 0.97, V3, 0.6);
    private static final Path POLICIES = Path.of("src", "test", "resources", "policies");
    private static final long STEP_MILLIS = 100;
    static final Actor ADMIN = person("adam", Actor.Role.ADMIN, Actor.Role.OPERATOR);
    private static final Actor APPROVER = person("anna", Actor.Role.APPROVER);

    /** Versions that no region can load. */
    final Set<VersionId> broken = new HashSet<>();
    /** Versions whose server is not there for the moment. */
    final Set<VersionId> away = new HashSet<>();
    final Path directory;
    private final Codecs codecs = Codecs.create();
    private final RegistryStore store;
    private final Map<Region, Signer> signers = new LinkedHashMap<>();
    private final Map<Region, Station> stations = new LinkedHashMap<>();
    private final FakeController controller = new FakeController(this);
    private long nanos = 1_000_000_000_000L;
    private Instant wall = Instant.parse("2026-03-01T12:00:00Z");
    private int ids;
    private boolean minor;

    public World(Path directory) {
        this.directory = directory;
        this.store = new MemoryStore(new NodeId("node"), new Registry(new Ed25519Check()), codecs, () -> wall);
        form();
        REGIONS.forEach(region -> {
            writePolicy(region, region.value());
            stations.put(region, new Station(this, region, "a", new FakeRouter(), new FakeLink(store, region)));
        });
    }

    AgentTime time() {
        return new AgentTime(nanos, wall);
    }

    Station station(Region region) {
        return Optional.ofNullable(stations.get(region)).orElseThrow();
    }

    /** A second agent for a region, beside the first, on the same gateway. */
    Station second(Region region) {
        return second(region, station(region).router);
    }

    Station second(Region region, FakeRouter router) {
        return another(region, "b", router);
    }

    Station another(Region region, String name, FakeRouter router) {
        var another = new Station(this, region, name, router, new FakeLink(store, region));
        stations.put(new Region(region + "-" + name), another);
        return another;
    }

    public Signer signer(Region region) {
        return Optional.ofNullable(signers.get(region)).orElseThrow();
    }

    public Codecs codecs() {
        return codecs;
    }

    public RegistryStore store() {
        return store;
    }

    private static Actor person(String id, Actor.Role... roles) {
        return new Actor(id, Actor.Kind.PERSON, Optional.empty(), List.of(roles), "token", Optional.empty());
    }

    private void form() {
        var keys = new TreeMap<Region, String>();
        for (Region region : REGIONS) {
            SigningKey key = SigningKey.generate(new SecureRandom());
            keys.put(region, Base64.getEncoder().encodeToString(key.publicKey()));
            signers.put(region, Signer.ofSeed(key.seed()));
        }
        List<Genesis.Member> seeds = REGIONS.stream()
                .map(r -> new Genesis.Member(new NodeId("node-" + r), r, "127.0.0.1:1" + REGIONS.indexOf(r))).toList();
        does(node(AP), new Command.FormCluster(new Genesis("world", "world.example/audit", seeds, keys, "log key")));
        register(DIGITS);
    }

    /** Creates a model with three versions that are ready. */
    void register(ModelName model) {
        does(ADMIN, new Command.CreateModel(model, "handwritten digits", "adam"));
        for (VersionId version : List.of(V1, V2, V3)) {
            does(ADMIN, version(model, version));
            does(node(AP), new Command.ConfirmArtifacts(model, version, AP));
            does(node(EU), new Command.ConfirmArtifacts(model, version, EU));
        }
    }

    static Actor node(Region region) {
        return new Actor("node-" + region, Actor.Kind.NODE, Optional.of(region), List.of(Actor.Role.NODE), "token",
                Optional.empty());
    }

    static Command.RegisterVersion version(ModelName model, VersionId id) {
        var artifact = new Artifact("model.onnx", "onnx", Blob.of(id.value().getBytes(StandardCharsets.UTF_8)).digest(),
                2);
        return new Command.RegisterVersion(model, id, "", List.of(artifact),
                new IoSchema(List.of(new IoSchema.Tensor("input", "FP32", List.of(-1L, 64L))),
                        List.of(new IoSchema.Tensor("output", "FP32", List.of(-1L, 10L)))),
                Lineage.unknown(), new TreeMap<>());
    }

    Path policyPath(Region region) {
        return directory.resolve(region + ".yaml");
    }

    /** Puts one of the demo's files where the region's agent looks. */
    void writePolicy(Region region, String file) {
        writePolicy(region, file, text -> text);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void writePolicy(Region region, String file, UnaryOperator<String> change) {
        try {
            Files.writeString(policyPath(region), change.apply(text(POLICIES.resolve(file + ".yaml"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** From now on no metric is critical. */
    World minor() {
        minor = true;
        return this;
    }

    /** Everything of the kind that was ever decided, in order. */
    <E extends Event> List<E> events(Class<E> kind) {
        return store.audit().entries(0, Integer.MAX_VALUE).stream().map(codecs.entries()::read)
                .flatMap(entry -> entry.events().stream()).filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Changes every region's file: the spec gets these lines in place of its strategy. */
    World under(String strategy) {
        for (Region region : REGIONS) {
            try {
                String file = Files.readString(POLICIES.resolve("ap-south.yaml")).replace("ap-south", region.value());
                if (strategy.contains("\nrollback:")) {
                    file = file.replaceFirst("(?s)  rollback:.*?(?=  partition:)", "");
                }
                Files.writeString(policyPath(region), (minor ? file.replace(", critical: true", "") : file)
                        .replaceFirst("(?s)  strategy:.*?(?=  analysis:)", strategy.indent(2)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return this;
    }

    /** The administrators propose the demo's global file. */
    void proposeGlobal() {
        proposeGlobal(text -> text);
    }

    void proposeGlobal(UnaryOperator<String> change) {
        var file = (PolicyFile.Result.ForAll) PolicyFile.read("global.yaml",
                change.apply(text(POLICIES.resolve("global.yaml"))).getBytes(StandardCharsets.UTF_8));
        does(ADMIN, new Command.ProposeGlobalPolicy(file.policy(), file.file()));
    }

    /** Everything up to v1 being live everywhere under agreed policies. */
    public World serving() {
        proposeGlobal();
        until("policy set 1", () -> actual() == 1);
        RolloutId first = rollout(V1);
        until("v1 is live", () -> REGIONS.stream().allMatch(r -> serves(r, V1)));
        until("all confirmed", () -> read(s -> s.all(Table.TARGETS, "")).stream().allMatch(ServingTarget::confirmed));
        assertThat(state(first)).isEqualTo(Rollout.State.SUCCEEDED);
        return this;
    }

    RolloutId rollout(VersionId version, Region... regions) {
        return rollout(DIGITS, version, regions);
    }

    RolloutId rollout(ModelName model, VersionId version, Region... regions) {
        var id = new RolloutId("01J" + String.format(Locale.ROOT, "%023d", ids++));
        does(ADMIN, new Command.RequestRollout(id, model, version, List.of(regions), ""));
        Rollout rollout = rollout(id);
        if (rollout.state() == Rollout.State.AWAITING_APPROVAL) {
            asks(APPROVER, Optional.of(rollout.revision()),
                    new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
        }
        return id;
    }

    /** Somebody sets the clocks of all machines back. */
    void setBack(Duration by) {
        wall = wall.minus(by);
    }

    /** Registers other keys for the region. */
    void keys(Region region, List<String> publicKeys) {
        does(ADMIN, new Command.SetRegionKeys(region, publicKeys));
    }

    void pause(RolloutId id) {
        does(ADMIN, new Command.PauseRollout(id, "something is odd"));
    }

    void resume(RolloutId id) {
        assertThat(asks(ADMIN, Optional.of(rollout(id).revision()), new Command.ResumeRollout(id, "all is well")))
                .isTrue();
    }

    void resumeWithoutEvidence(RolloutId id) {
        assertThat(asks(ADMIN, Optional.of(rollout(id).revision()), new Command.ResumeWithoutEvidence(id, "we know")))
                .isTrue();
    }

    void promote(RolloutId id) {
        assertThat(asks(ADMIN, Optional.of(rollout(id).revision()), new Command.PromoteRollout(id, ""))).isTrue();
    }

    void callVote(RolloutId id) {
        does(ADMIN, new Command.CallRollbackVote(id, "complaints"));
    }

    /** Time passes in which no process runs. */
    void sleeps(Duration time) {
        nanos += time.toNanos();
        wall = wall.plus(time);
    }

    void abort(RolloutId id) {
        does(ADMIN, new Command.AbortRollout(id, "enough"));
    }

    boolean asks(Actor actor, Optional<Long> revision, Command command) {
        return store.propose(new Proposal("world-" + ids++, actor, new NodeId("node"), revision, command),
                Duration.ofSeconds(1)).join().accepted();
    }

    void does(Actor actor, Command command) {
        assertThat(asks(actor, Optional.empty(), command)).as("%s", command).isTrue();
    }

    <T> T read(Function<RegistryState, T> query) {
        return store.read(new Consistency.Local(), query).thenApply(Read::value).join();
    }

    long actual() {
        return read(s -> s.get(Table.POLICY_STATE, Table.ONLY)).map(PolicyState::active).orElse(0L);
    }

    Rollout rollout(RolloutId id) {
        return read(s -> s.get(Table.ROLLOUTS, id.value())).orElseThrow();
    }

    Rollout.State state(RolloutId id) {
        return rollout(id).state();
    }

    RegionRollout part(RolloutId id, Region region) {
        return read(s -> s.get(Table.REGION_ROLLOUTS, Table.key(id, region))).orElseThrow();
    }

    boolean serves(Region region, VersionId version) {
        var now = station(region).router.actual(DIGITS);
        return now.stable().equals(Optional.of(version)) && now.canary().isEmpty();
    }

    int weight(Region region) {
        return station(region).router.weight(DIGITS);
    }

    /** Lets time pass: the controller does what is due, then each agent has its turn. */
    public void passes(long millis) {
        for (long left = millis; left > 0; left -= STEP_MILLIS) {
            standsStill(STEP_MILLIS);
            List.copyOf(stations.values()).forEach(station -> station.link.passes());
            List.copyOf(stations.values()).forEach(Station::tick);
        }
    }

    /** Time passes in which no agent runs. */
    void standsStill(long millis) {
        nanos += Duration.ofMillis(millis).toNanos();
        wall = wall.plusMillis(millis);
        controller.passes(millis);
    }

    /** Lets time pass until something holds, at most five simulated minutes. */
    void until(String what, BooleanSupplier holds) {
        for (int i = 0; i < 3_000 && !holds.getAsBoolean(); i++) {
            passes(STEP_MILLIS);
        }
        assertThat(holds.getAsBoolean()).as(what).isTrue();
    }

    @Override
    public void close() {
        store.close();
    }
}
