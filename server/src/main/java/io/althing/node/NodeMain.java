package io.althing.node;

import io.althing.artifacts.ArtifactReplicator;
import io.althing.artifacts.ArtifactSweep;
import io.althing.artifacts.Confirmation;
import io.althing.artifacts.Copies;
import io.althing.audit.witness.CosignStore;
import io.althing.checkpoint.CheckpointMeters;
import io.althing.checkpoint.CheckpointService;
import io.althing.codec.Codecs;
import io.althing.console.AgentPages;
import io.althing.controller.ControllerLoop;
import io.althing.controller.ControllerSettings;
import io.althing.events.Format;
import io.althing.events.Webhook;
import io.althing.events.Webhooks;
import io.althing.http.Anonymous;
import io.althing.http.ApiContext;
import io.althing.http.ApiServer;
import io.althing.http.PausedApi;
import io.althing.http.Settings;
import io.althing.http.Ulids;
import io.althing.http.Wire;
import io.althing.mlflow.MlflowResource;
import io.althing.mlflow.TrackingServer;
import io.althing.mlflow.TrustedSources;
import io.althing.node.config.KeyFiles;
import io.althing.node.config.NodeConfig;
import io.althing.node.config.TrackingConfig;
import io.althing.node.process.Build;
import io.althing.node.process.Checks;
import io.althing.node.process.CloseStack;
import io.althing.node.process.ConfigException;
import io.althing.node.process.DataFormat;
import io.althing.node.process.DataLock;
import io.althing.node.process.DataOwner;
import io.althing.node.process.DivergedException;
import io.althing.node.process.Divergence;
import io.althing.node.process.HeapWatch;
import io.althing.node.process.OtherBuildException;
import io.althing.node.process.PortException;
import io.althing.node.process.ProcessExit;
import io.althing.node.process.ServerProcess;
import io.althing.node.process.StartupChecks;
import io.althing.node.storage.ArchiveWatch;
import io.althing.node.storage.AuditIndexFiles;
import io.althing.node.storage.DiskReserve;
import io.althing.node.storage.DiskRoom;
import io.althing.node.storage.DiskWatch;
import io.althing.node.storage.NodeArtifacts;
import io.althing.node.storage.PeerDisks;
import io.althing.node.trust.AuditKeys;
import io.althing.node.trust.CertificateFiles;
import io.althing.node.trust.CertificateWatch;
import io.althing.node.trust.GenesisFiles;
import io.althing.node.trust.RestoredMark;
import io.althing.node.trust.TrustWatch;
import io.althing.node.trust.WrongKeyException;
import io.althing.planner.PlannerSettings;
import io.althing.planner.RolloutPlanner;
import io.althing.raft.RaftNode;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.handover.Upgrade;
import io.althing.raft.machine.FatalError;
import io.althing.raft.registry.JraftStore;
import io.althing.raft.transport.TlsFiles;
import io.althing.registry.BuildTooOld;
import io.althing.registry.command.Activity;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.replica.Admission;
import io.althing.replica.ReplicaCheck;
import io.althing.resource.Resources;
import io.althing.resource.artifact.ArtifactServices;
import io.althing.resource.audit.AuditServices;
import io.althing.resource.cluster.ReplicationGroup;
import io.althing.search.AuditIndex;
import io.althing.search.StateSubjects;
import io.althing.security.AgentPasses;
import io.althing.security.Authenticator;
import io.althing.security.ClusterTokens;
import io.althing.security.OpenId;
import io.althing.security.RevocableTokens;
import io.althing.security.TokenFile;
import io.althing.security.TokenFileException;
import io.althing.store.ActivityLog;
import io.althing.store.Ed25519Check;
import io.althing.store.kv.KeyValueFault;
import io.althing.web.Http;
import io.althing.web.NodeTrust;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node: a region's replica of the registry, its API, and the controller that acts while it leads. Built from the inside out;
 * closed from the outside in.
 */
public final class NodeMain implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMain.class);
    private static final long BYTES_TO_OPEN = 256L << 20;
    /** Not the whole directory: it may hold what is not the node's, such as {@code lost+found}. */
    private static final List<String> STORES = List.of("raft", "state", "audit-index");

    private final CloseStack closeStack;
    private final ApiServer server;

    public static NodeMain start(NodeConfig config, NodeSeams seams, Consumer<FatalError> onFatal) throws Exception {
        CloseStack closeStack = new CloseStack();
        try {
            return new NodeMain(closeStack, config, seams, onFatal);
        } catch (Exception e) {
            // whoever interrupted the start wants it to end, not to break off what closing saves
            var _ = Thread.interrupted();
            Exception why = explained(e, config.data(), config.data().toFile().getUsableSpace(),
                    path -> Files.isReadable(path) && Files.isWritable(path));
            closeStack.close();
            throw why;
        }
    }

    /** Opening the Raft log writes to it, and JRaft does not say why that failed. Real damage shows again once the other cause is gone. */
    public static Exception explained(Exception failure, Path data, long usableBytes, Predicate<Path> permitted) {
        if (exitFor(failure) != ProcessExit.STATE_DAMAGED) {
            return failure;
        }
        Optional<Path> denied = STORES.stream().flatMap(store -> denied(data.resolve(store), permitted)).findFirst();
        if (denied.isPresent()) {
            return new ConfigException("the data cannot be opened: this user may not read and write " + denied.get()
                    + "; give " + data + " and everything in it to this user, as with `chown -R`", failure);
        }
        return usableBytes < BYTES_TO_OPEN
                ? new KeyValueFault.DiskFull(data,
                        "its data cannot be opened with " + (usableBytes >> 20) + " MiB free", failure)
                : failure;
    }

    private static Stream<Path> denied(Path path, Predicate<Path> permitted) {
        return Files.exists(path) && !permitted.test(path)
                ? Stream.of(path)
                : Stream.ofNullable(path.toFile().list()).flatMap(Stream::of)
                        .flatMap(name -> denied(path.resolve(name), permitted));
    }

    private NodeMain(CloseStack closeStack, NodeConfig config, NodeSeams seams, Consumer<FatalError> onFatal)
            throws ConfigException, PortException, WrongKeyException, DivergedException, OtherBuildException,
            IOException,
            StartRefused, InterruptedException {
        this.closeStack = closeStack;
        DataFormat format = DataFormat.of(config.data(), DataFormat.NODE);
        DataOwner.requireForNode(config.data());
        RestoredMark.requireData(config.node(), config.genesis(), config.data());
        Clock clock = Clock.systemUTC();
        StartupChecks.requireCipherSuites();
        var reserve = new DiskReserve(config.data().resolve("reserve"));
        makeRoom(config.data(), reserve);
        StartupChecks.requireWritable(config.data());
        StartupChecks.closedFolder(config.data(), Files::isWritable).ifPresent(LOG::warn);
        StartupChecks.requireOpenFiles();
        Genesis genesis = GenesisFiles.read(config.genesis());
        config.requireRegion(genesis);
        StartupChecks.requireClock(clock.instant(), config.genesis());
        StartupChecks.requirePort("the API", config.api().host(), config.api().port());
        StartupChecks.requirePort("api.loopback", "127.0.0.1", config.api().loopback().orElse(0));
        StartupChecks.emptyTemporary(config.data());
        StartupChecks.requireLibraries();
        if (!config.api().plaintext().orElse(false)) {
            StartupChecks.requireCertificate("api", config.api().certificate(), config.api().key());
        }
        Codecs codecs = Codecs.create();
        AuditKeys keys = AuditKeys.read(config, genesis);
        Divergence divergence = Divergence.in(config.data());
        divergence.requireNone();
        format.requireState(codecs);
        if (!DataOwner.isAgent(config.data())) {
            // a directory that both have used stays the node's, even while an agent of an older build holds it
            closeStack.push(DataLock.take(config.data()));
        }
        RaftWiring wiring = RaftWiring.of(config, genesis);
        CertificateFiles.Before certificates = CertificateWatch.files(wiring.config().network().tls(), config.api());
        var tokens = new TokenFile(config.tokens(), new Region(config.region()), clock);
        Peers configured = peers(config);
        List<Webhook> webhooks = webhooks(config);
        var artifacts = NodeArtifacts.open(config, closeStack);

        var registry = new Registry(new Ed25519Check());
        var birth = new ClusterBootstrap(genesis, new NodeId(config.node()));
        var region = new Region(config.region());
        var pause = closeStack.push(new PausedApi(settings(config), region, codecs.json()));
        var upgrade = new Upgrade(format.isMarked(), format::mark, () -> keys.cosigned(config),
                Set.copyOf(config.raft().lost()), pause::paused);
        var raft = closeStack.push(new JraftStore(wiring.config(), registry, codecs,
                new RaftNode.Hooks(clock, new SecureRandom(), birth, divergence.before(onFatal), seams.links(),
                        upgrade),
                ArchiveWatch.store(config)));
        birth.watch(raft);
        raft.start();
        var apis = new MemberApis(config, genesis);
        Peers peers = configured.at(() -> apis.of(raft.status().members()));
        var checks = closeStack.push(new Checks());
        DiskWatch disk = diskWatch(config, reserve, raft, closeStack.push(new PeerDisks(peers))).start(checks);
        HeapWatch.start(checks);
        var replica = new RaftReplica(raft);
        var check = closeStack.push(new ReplicaCheck(raft, replica, peers));
        check.start(ReplicaCheck.EVERY);
        var store = new Admission(raft, new Admission.Conditions(
                disk::full, check::doubt));

        var planner = new RolloutPlanner(new NodeId(config.node()), PlannerSettings.defaults());
        var controller = closeStack.push(
                new ControllerLoop(store, planner, ControllerSettings.defaults(clock, System::nanoTime)));
        controller.start();

        var reporter = new Confirmation.Reporter(region, new NodeId(config.node()));
        var ids = new Ulids(clock, new SecureRandom());
        var activity = new ActivityLog(store, new NodeId(config.node()), region, clock, ids,
                config.data().resolve("unrecorded"));
        closeStack.push(new ActivityWatch(raft, activity, checks));
        artifacts.onSwept((digest, caller) -> activity.note(Activity.Kind.ARTIFACT_DELETED, caller, digest.value()));
        closeStack.push(new ArtifactReplicator(store, artifacts, reporter, ArtifactReplicator.Plan.from(peers)));
        checks.every(ArtifactSweep.EVERY, "artifacts that nobody needs",
                new ArtifactSweep(store, artifacts, reporter, clock));
        var meters = ApiServer.newMeters();
        if (!webhooks.isEmpty()) {
            HttpClient http = Http.client();
            closeStack.push(http::shutdownNow);
            closeStack.push(new Webhooks(webhooks, store, new NodeId(config.node()), http, clock, meters));
        }
        var callers = new ArrayList<Authenticator>(List.of(closeStack.push(new RevocableTokens(tokens, store)),
                closeStack.push(new ClusterTokens(store, clock)),
                new AgentPasses(store, new Ed25519Check(), clock)));
        config.api().openId().ifPresent(provider -> {
            HttpClient http = Http.client();
            closeStack.push(http::shutdownNow);
            callers.add(new OpenId(provider.settings(), http, clock));
        });

        ArchiveWatch archive = closeStack.push(ArchiveWatch.start(config, raft, activity));
        var search = closeStack.push(
                new AuditIndex(store.audit(), new StateSubjects(store),
                        AuditIndexFiles.open(config.data().resolve("audit-index")),
                        ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime).start());
        Optional<CosignStore> memory = keys.memory(config, closeStack);
        var checkpoints = closeStack
                .push(new CheckpointService(seams.signing(keys.settings(config, peers, memory)), seams.signed(store)));
        var secrets = new AtomicReference<>(keys.sealing());
        TrustWatch.start(new TrustWatch.Source(config, genesis, keys), renewed -> {
            secrets.updateAndGet(renewed.sealing()::after);
            checkpoints.renew(seams.signing(renewed.settings(config, peers, memory)));
        }, checks);
        CheckpointMeters.watch(meters, checkpoints);
        disk.show(meters);
        Gauge.builder("althing.replicas.differ", () -> check.doubt().isPresent() ? 1 : 0)
                .description("1 while this node's data differs from another's, and no majority says which is right.")
                .register(meters);
        Gauge.builder("althing.clock.ahead", raft.raft(), node -> node.clockAhead().toMillis() / 1000.0)
                .baseUnit("seconds")
                .description("How far this machine's clock is ahead of most nodes' (negative: behind); 0 up to 500 ms.")
                .strongReference(true).register(meters);
        var api = new ApiContext(store, region, new NodeId(config.node()), Authenticator.anyOf(callers), clock,
                ids, new Wire(codecs.json()),
                settings(config), meters, activity, secrets::get);
        server = closeStack.push(ApiServer.start(api,
                Resources.of(api,
                        new ArtifactServices(artifacts, Copies.ofMajority(peers, store),
                                config.storage().pricePerGibMonth()),
                        new ReplicationGroup(new RaftMembership(raft.raft()), replica),
                        checkpoints, new AuditServices(search, archive), new AgentPages(peers, clock),
                        new MlflowResource(api, artifacts, config.api().mlflowWebhooksAnywhere().orElse(false),
                                new TrustedSources(config.api().mlflowSources(), tracking(config))))));
        CertificateWatch.start(raft.raft(), certificates, checks, meters, server::reloadCertificate);
        checkpoints.start();
    }

    private static Optional<TrackingServer> tracking(NodeConfig config) throws ConfigException {
        Optional<TrackingConfig> named = config.api().mlflowTracking();
        return named.isPresent() ? Optional.of(named.get().server()) : Optional.empty();
    }

    private static Peers peers(NodeConfig config) throws ConfigException {
        Optional<Path> token = config.api().token();
        return new Peers(config.api().peers(), token.isPresent()
                ? Optional.of(KeyFiles.token("field 'api.token': ", token.get()))
                : Optional.empty(), config.toPeers().files().map(TlsFiles::authorities).map(NodeTrust::context));
    }

    private static List<Webhook> webhooks(NodeConfig config) throws ConfigException {
        List<Webhook> all = new ArrayList<>();
        for (NodeConfig.Hook hook : config.webhooks()) {
            if (all.stream().anyMatch(other -> other.name().equals(hook.name()))) {
                throw new ConfigException(
                        "field 'webhooks': two are called " + hook.name() + "; give each a name of its own");
            }
            try {
                Optional<SharedSecret> secret = hook.secret().isEmpty()
                        ? Optional.empty()
                        : Optional.of(KeyFiles.token("webhook " + hook.name() + ", field 'secret': ",
                                hook.secret().get()));
                Format format = Format.valueOf(hook.format().orElse(NodeConfig.HookFormat.CLOUDEVENTS).name());
                if (format == Format.SLACK && secret.isPresent()) {
                    LOG.warn("webhook {}: the format slack sends no secret; remove the field 'secret'", hook.name());
                }
                all.add(new Webhook(hook.name(), hook.url(), format, hook.events(), secret,
                        hook.anywhere().orElse(false)));
            } catch (IllegalArgumentException e) {
                throw new ConfigException("field 'webhooks': " + e.getMessage());
            }
        }
        return all;
    }

    private static Settings settings(NodeConfig config) throws ConfigException {
        NodeConfig.Api api = config.api();
        Settings plain = Settings.on(api.host(), api.port()).with(api.anonymous().orElse(Anonymous.NOTHING))
                .withLoopback(api.loopback());
        if (api.plaintext().orElse(false)) {
            return plain;
        }
        Optional<Settings.Certificate> ofNode = config.toPeers().files()
                .map(files -> new Settings.Certificate(files.certificate(), files.key()));
        List<SNIHostName> hosts = api.certificateFor().stream().map(SNIHostName::new).toList();
        if (!hosts.isEmpty() && ofNode.isEmpty()) {
            throw new ConfigException("api.certificateFor leaves other callers to the node's own certificate, and a"
                    + " node that speaks plaintext to its peers has none; take the field out");
        }
        Optional<Settings.Only> only = ofNode.filter(node -> !hosts.isEmpty())
                .map(node -> new Settings.Only(hosts, node));
        Optional<Settings.Certificate> own = api.certificate()
                .flatMap(chain -> api.key().map(key -> new Settings.Certificate(chain, key, only)));
        return plain.with(own.or(() -> ofNode)
                .orElseThrow(
                        () -> new ConfigException("the API has no certificate: name one in api.certificate and api.key,"
                                + " or set api.plaintext to true if a proxy of your own speaks TLS before it")));
    }

    private static DiskRoom room(Path data) throws IOException {
        var room = DiskRoom.of(data);
        if (!Files.isDirectory(data)) {
            throw new NoSuchFileException(data.toString());
        }
        return room;
    }

    /** The disk may have filled up while no {@link DiskWatch} looked. */
    private static void makeRoom(Path data, DiskReserve reserve) {
        try {
            reserve.releaseIfNeeded(room(data));
        } catch (IOException e) {
            LOG.debug("the data directory is new, or the next check says what is wrong with it", e);
        }
    }

    private static DiskWatch diskWatch(NodeConfig config, DiskReserve reserve, JraftStore store, PeerDisks others) {
        return new DiskWatch(() -> room(config.data()), reserve, store.raft()::status, others::withRoom,
                store.raft()::transferLeadership);
    }

    @Override
    public void close() {
        closeStack.close();
    }

    /**
     * Runs a node until the process is asked to stop.
     *
     * @return why it did not start; a started node ends its process itself
     */
    public static ProcessExit run(NodeConfig config) {
        return run(config, NodeSeams.none());
    }

    /** Runs a node with faults injected, for drills. */
    public static ProcessExit run(NodeConfig config, NodeSeams seams) {
        LOG.info("node {} of {} starts on {} with {}", config.node(), config.region(), config.data(), Build.version());
        if (config.toPeers().plaintext()) {
            LOG.warn("node {} speaks to its peers in plaintext, as configured: whoever reaches {} can act as a member;"
                    + " take transport.security out of the configuration and give it a certificate", config.node(),
                    config.raft().listen());
        }
        return ServerProcess.run("node " + config.node(),
                onFatal -> start(config, seams,
                        fatal -> onFatal.accept(DiskWatch.blame(fatal, config.data(), DiskRoom.of(config.data())))),
                NodeMain::exitFor);
    }

    public static ProcessExit exitFor(Exception failure) {
        return switch (failure) {
            case StartRefused refused -> switch (refused.kind()) {
                case WRONG_DIRECTORY -> ProcessExit.WRONG_CLUSTER;
                case WIPED -> ProcessExit.WIPED;
                case ADDRESS -> ProcessExit.PORT_IN_USE;
                case DAMAGED -> ProcessExit.STATE_DAMAGED;
                case CANNOT_APPLY -> ProcessExit.FENCED;
                case BUILD_TOO_OLD -> ProcessExit.BUILD_TOO_OLD;
                case CERTIFICATE -> ProcessExit.BAD_CONFIG;
                case STOPPED -> ProcessExit.STOPPED;
            };
            case BuildTooOld build -> ProcessExit.BUILD_TOO_OLD;
            case OtherBuildException data -> ProcessExit.BUILD_TOO_OLD;
            case KeyValueFault.DiskFull full -> ProcessExit.CRASHED;
            case KeyValueFault fault -> ProcessExit.STATE_DAMAGED;
            case TokenFileException tokens -> ProcessExit.BAD_CONFIG;
            case DivergedException diverged -> ProcessExit.DIVERGED;
            case WrongKeyException key -> ProcessExit.WRONG_KEY;
            case ConfigException config -> config.exit();
            case PortException port -> ProcessExit.PORT_IN_USE;
            case IllegalStateException api when api.getCause() instanceof IOException -> ProcessExit.PORT_IN_USE;
            case IllegalStateException api when api.getCause() instanceof IllegalStateException inner -> exitFor(inner);
            default -> ProcessExit.CRASHED;
        };
    }
}
