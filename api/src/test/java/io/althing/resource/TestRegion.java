package io.althing.resource;

import io.althing.artifacts.ArtifactStore;
import io.althing.artifacts.Copies;
import io.althing.audit.witness.FileCosignStore;
import io.althing.checkpoint.CheckpointService;
import io.althing.checkpoint.Signers;
import io.althing.codec.Codecs;
import io.althing.console.AgentPages;
import io.althing.http.Anonymous;
import io.althing.http.ApiContext;
import io.althing.http.ApiServer;
import io.althing.http.Settings;
import io.althing.http.Ulids;
import io.althing.http.Wire;
import io.althing.keys.SealingKeys;
import io.althing.mlflow.MlflowResource;
import io.althing.mlflow.TrustedSources;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.resource.artifact.ArtifactServices;
import io.althing.resource.audit.AuditServices;
import io.althing.resource.cluster.ReplicationGroup;
import io.althing.search.AuditIndex;
import io.althing.search.StateSubjects;
import io.althing.security.Authenticator;
import io.althing.security.ClusterTokens;
import io.althing.security.RevocableTokens;
import io.althing.security.TokenEntry;
import io.althing.store.ActivityLog;
import io.althing.store.MemoryStore;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.kv.MemoryKeyValue;
import io.althing.web.Peers;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One region's API on a real port, over a registry in memory. Everybody of the {@link Town} has a token that is their own id. */
public final class TestRegion implements AutoCloseable {
    public static final NodeId NODE = new NodeId("node-eu-west");

    /** A service that may do what an operator may. */
    public static final Actor ROBOT = new Actor("robot", Actor.Kind.SERVICE, Optional.empty(),
            List.of(Actor.Role.OPERATOR),
            "token", Optional.empty());

    /** Reads, and changes nothing. */
    public static final Actor VIEWER = new Actor("vera", Actor.Kind.PERSON, Optional.empty(), List.of(), "token",
            Optional.empty());
    /** Everybody who has a token from people. */
    static final List<Actor> CALLERS = Stream.concat(
            Stream.of(VIEWER, Town.OPERATOR, Town.APPROVER, Town.ADMIN, ROBOT), Town.REGIONS.stream().map(Town::agent))
            .toList();

    private static final ArtifactStore.Limits ROOM = new ArtifactStore.Limits(1 << 20, 0);
    private static final Authenticator NOBODY = header -> Authenticator.Judgement.Refused.UNKNOWN;

    private final MemoryStore memory;
    private final ArtifactStore artifacts;
    private final ApiServer server;
    private final CheckpointService checkpoints;
    private final ActivityLog activity;
    private final FileCosignStore cosigned;
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Conformance conformance = new Conformance();
    private final FakeMembership membership = new FakeMembership();
    private final List<URI> copiedTo = new CopyOnWriteArrayList<>();
    private int requests;
    /** May be replaced, as the log's key may. */
    public final AtomicReference<SealingKeys> secrets = new AtomicReference<>(SealingKeys.of(new byte[32], List.of()));

    public static TestRegion start(Path data) {
        return start(data, store -> store, Settings.on("127.0.0.1", 0));
    }

    /** A region whose disk has no room for artifacts. */
    static TestRegion full(Path data) {
        return start(data, store -> store, Settings.on("127.0.0.1", 0).with(Anonymous.EVERYTHING),
                new ArtifactStore.Limits(1 << 20, Long.MAX_VALUE / 2), NOBODY);
    }

    /** A region that also knows the callers of an identity provider. */
    public static TestRegion withSignOn(Path data, Authenticator signOn) {
        return start(data, store -> store, Settings.on("127.0.0.1", 0), ROOM, signOn);
    }

    /** A region in which everybody may read. */
    public static TestRegion start(Path data, UnaryOperator<RegistryStore> view, Settings settings) {
        return closed(data, view, settings.with(Anonymous.EVERYTHING));
    }

    /** @param view what the API sees in place of the store */
    public static TestRegion closed(Path data, UnaryOperator<RegistryStore> view, Settings settings) {
        return start(data, view, settings, ROOM, NOBODY);
    }

    public static TestRegion start(Path data, UnaryOperator<RegistryStore> view, Settings settings,
            Authenticator signOn) {
        return start(data, view, settings, ROOM, signOn);
    }

    private static TestRegion start(Path data, UnaryOperator<RegistryStore> view, Settings settings,
            ArtifactStore.Limits limits, Authenticator signOn) {
        try {
            return new TestRegion(data, new ArtifactStore(data.resolve("artifacts"), limits), view, settings, signOn);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private TestRegion(Path data, ArtifactStore artifacts, UnaryOperator<RegistryStore> view, Settings settings,
            Authenticator signOn) throws IOException {
        Codecs codecs = Codecs.create();
        var registry = new Registry((key, statement, signature) -> signature.value().equals("signed " + key));
        this.memory = new MemoryStore(NODE, registry, codecs, InstantSource.system());
        propose(Town.node(Town.AP), new Command.FormCluster(Town.genesis()));
        this.artifacts = artifacts;
        RegistryStore seen = view.apply(memory);
        this.activity = new ActivityLog(seen, NODE, Town.EU, InstantSource.system(),
                () -> UUID.randomUUID().toString(), data.resolve("unrecorded"));
        var api = new ApiContext(seen, Town.EU, NODE,
                Authenticator.anyOf(List.of(new RevocableTokens(authenticator(), seen),
                        new ClusterTokens(seen, InstantSource.system()), signOn)),
                InstantSource.system(),
                new Ulids(InstantSource.system(), new SplittableRandom(7)), new Wire(codecs.json()), settings,
                ApiServer.newMeters(), activity, () -> Objects.requireNonNull(secrets.get()));
        this.cosigned = FileCosignStore.create(data.resolve("cosigned"));
        this.checkpoints = new CheckpointService(Signers.alone(data, cosigned), seen);
        this.server = ApiServer.start(api,
                Resources.of(api,
                        new ArtifactServices(artifacts, new Copies(Peers.none().at(() -> copiedTo), copiedTo::size),
                                Optional.of(BigDecimal.valueOf(1024))),
                        new ReplicationGroup(membership, new LoneReplica(memory)), checkpoints,
                        new AuditServices(
                                new AuditIndex(seen.audit(), new StateSubjects(memory), new MemoryKeyValue(),
                                        System::nanoTime),
                                new LoneArchive(memory.audit(), data.resolve("cold"))),
                        new AgentPages(Peers.none(), InstantSource.system()),
                        new MlflowResource(api, artifacts, true, TrustedSources.NONE)));
        checkpoints.start();
    }

    private static Authenticator authenticator() {
        Map<String, Actor> known = new TreeMap<>();
        List.of(Town.OPERATOR, Town.APPROVER, Town.ADMIN, ROBOT, VIEWER)
                .forEach(actor -> known.put("Bearer " + actor.id(), actor));
        for (Region region : Town.REGIONS) {
            known.put("Bearer " + Town.agent(region).id(), Town.agent(region));
            known.put("Bearer " + Town.node(region).id(), Town.node(region));
        }
        return new Authenticator() {
            @Override
            public Judgement authenticate(Optional<String> header) {
                return header.isEmpty()
                        ? new Judgement.Known(Actor.anonymous())
                        : Optional.ofNullable(known.get(header.get())).<Judgement>map(Judgement.Known::new)
                                .orElse(Judgement.Refused.UNKNOWN);
            }

            @Override
            public List<TokenEntry> inFile() {
                return known.values().stream().map(actor -> new TokenEntry(TokenEntry.digest(actor.id()), actor.id(),
                        actor.kind(), actor.region(), actor.roles())).toList();
            }
        };
    }

    public MemoryStore store() {
        return memory;
    }

    /** Its checkpoints. */
    public CheckpointService checkpoints() {
        return checkpoints;
    }

    public ArtifactStore artifacts() {
        return artifacts;
    }

    /** From now on a file counts as stored only when the other region holds it. */
    void needsCopiesIn(TestRegion other) {
        copiedTo.add(other.base());
    }

    FakeMembership membership() {
        return membership;
    }

    Conformance conformance() {
        return conformance;
    }

    void reloadCertificate() {
        server.reloadCertificate();
    }

    public URI base() {
        return URI.create("http://127.0.0.1:" + server.port());
    }

    /** Somebody without a token. */
    public Ask anyone() {
        return new Ask(base(), client, conformance, List.of());
    }

    public Ask as(Actor actor) {
        return anyone().with("Authorization", "Bearer " + actor.id());
    }

    /** Puts something into the registry without HTTP; it must be accepted. */
    public Receipt propose(Actor actor, Command command) {
        try {
            Receipt receipt = memory.propose(
                    new Proposal("direct-" + requests++, actor, NODE, Optional.empty(), command), Duration.ofMinutes(1))
                    .get(1, TimeUnit.MINUTES);
            receipt.rejection().ifPresent(why -> {
                throw new AssertionError(why.detail());
            });
            return receipt;
        } catch (Exception e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        checkpoints.close();
        server.close();
        memory.close();
        try {
            cosigned.close();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    public ActivityLog activity() {
        return activity;
    }

    /** Removes a lost region from the cluster. */
    public void remove(Region lost) {
        Stream.of(Town.OPERATOR, Town.ADMIN)
                .forEach(who -> propose(who, new Command.DeclareRegionAbsent(lost, "fire")));
        propose(Town.ADMIN, new Command.RecordMembership(new NodeId("node-" + lost), lost, "127.0.0.1:10",
                Command.MembershipChange.REMOVED, ""));
        propose(Town.ADMIN, new Command.RemoveRegion(lost, "gone"));
    }
}
