package io.althing.node;

import io.althing.agent.AgentMeters;
import io.althing.agent.AgentSettings;
import io.althing.agent.GatewayHost;
import io.althing.agent.RegionAgent;
import io.althing.agent.StatusPage;
import io.althing.agent.alarm.AlarmLoop;
import io.althing.agent.alarm.Alarms;
import io.althing.agent.alarm.ScrapedRequests;
import io.althing.agent.backend.Backends;
import io.althing.agent.backend.HostByModel;
import io.althing.agent.backend.ObservationsByModel;
import io.althing.agent.backend.RouterByModel;
import io.althing.agent.journal.Journal;
import io.althing.agent.journal.JournalDamagedException;
import io.althing.agent.link.HttpRegistryLink;
import io.althing.agent.link.KeptRegistry;
import io.althing.agent.link.KnownNodes;
import io.althing.agent.link.RegistryLink;
import io.althing.agent.port.AgentClock;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.Signer;
import io.althing.codec.RecordJson;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.KeyFiles;
import io.althing.node.process.Build;
import io.althing.node.process.CloseStack;
import io.althing.node.process.ConfigException;
import io.althing.node.process.DataFormat;
import io.althing.node.process.DataLock;
import io.althing.node.process.DataOwner;
import io.althing.node.process.OtherBuildException;
import io.althing.node.process.PortException;
import io.althing.node.process.ProcessExit;
import io.althing.node.process.ServerProcess;
import io.althing.node.process.StartupChecks;
import io.althing.registry.ModelVersion;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Region;
import io.althing.router.RouterConfig;
import io.althing.router.kubernetes.Kubernetes;
import io.althing.serving.backend.Backend;
import io.althing.serving.backend.Runners;
import io.althing.serving.gateway.ArtifactCache;
import io.althing.serving.gateway.EventLoops;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.grpc.GrpcProtocol;
import io.althing.serving.onnx.ModelProcesses;
import io.althing.serving.openai.OpenAiProtocol;
import io.althing.serving.predict.PredictProtocol;
import io.althing.serving.route.FileFenceStore;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.Watches;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.telemetry.prometheus.PrometheusCluster;
import io.althing.time.Poll;
import io.althing.web.NodeTrust;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An agent: a region's gateway, what it observes, and the loop that judges canaries and speaks for the region. Built from the inside
 * out; closed from the outside in.
 */
public final class AgentMain implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentMain.class);
    /** How long a stop waits for running requests: a long answer of a language model. The supervisors in deploy/ allow for it. */
    private static final Duration STREAMS = Duration.ofMinutes(2);
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final FeedbackJoin.Settings LABELS = new FeedbackJoin.Settings(Duration.ofMinutes(1),
            FeedbackJoin.Settings.USUAL_CAPACITY);

    /** Many model servers close idle connections after 5 s, and a request that is on its way then is lost. */
    private static final String IDLE_SECONDS = "4";
    /** The connections to a node that are used again: as many as the link has requests on their way while many models change. */
    private static final String TO_NODE = "40";

    private final CloseStack closeStack = new CloseStack();

    private AgentMain(Optional<Path> file, AgentConfig config)
            throws ConfigException, PortException, OtherBuildException, IOException, JournalDamagedException {
        // read by the JDK when the first client is made
        System.setProperty("jdk.httpclient.keepalive.timeout", IDLE_SECONDS);
        System.setProperty("http.maxConnections", TO_NODE);
        DataFormat format = DataFormat.of(config.data(), DataFormat.AGENT);
        DataOwner.requireForAgent(config.data());
        StartupChecks.requireCipherSuites();
        StartupChecks.requireWritable(config.data());
        StartupChecks.closedFolder(config.data(), Files::isWritable).ifPresent(LOG::warn);
        StartupChecks.requireClock(Instant.now(), config.key());
        StartupChecks.requirePort("the gateway", config.gateway().host(), config.gateway().port());
        if (config.operations().isPresent()) {
            GatewaySettings.Address own = config.operations().get().address();
            StartupChecks.requirePort("the operations listener", own.host(), own.port());
        }
        closeStack.push(DataLock.take(config.data()));
        StartupChecks.emptyTemporary(config.data());
        StartupChecks.requireLibraries();
        StartupChecks.requireCertificate("gateway", config.gateway().certificate(), config.gateway().key());
        if (config.operations().isPresent()) {
            AgentConfig.Operations own = config.operations().get();
            StartupChecks.requireCertificate("operations", own.certificate(), own.key());
        }
        var region = new Region(config.region());
        var json = new RecordJson();
        Path data = config.data();
        Signer signer = signer(config.key());
        SharedSecret token = KeyFiles.token("the agent's token file ", config.token());
        Peers node = new Peers(List.of(config.api()), Optional.of(token), config.authorities().map(NodeTrust::context));
        var revoked = closeStack.push(new GatewayRevocations(data.resolve("revoked-tokens"), node).start());
        Journal journal = closeStack.push(Journal.open(data.resolve("journal"),
                new Journal.Parts(region, UUID.randomUUID().toString(), json, Clock.systemUTC())));
        format.mark();

        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        TrafficMeters.label(meters, new Region(config.region()));
        var telemetry = new Telemetry(LABELS, System::nanoTime);
        var watches = new Watches(meters, Clock.systemUTC());
        telemetry.labelsTo(watches);
        Vertx vertx = EventLoops.start();
        closeStack.push(() -> vertx.close().toCompletionStage().toCompletableFuture().get(PATIENCE.toMillis(),
                TimeUnit.MILLISECONDS));
        var pool = closeStack.push(new AgentPool(config, telemetry, watches, signer, vertx));
        var runners = closeStack.push(new Runners(data.resolve("servers")));
        runners.limit(config.totalModelBytes());
        var traffic = new TrafficMeters(meters);
        vertx.setPeriodic(TrafficMeters.REVIEWS.toMillis(), _ -> Thread.startVirtualThread(traffic::review));
        TrafficObserver observer = pool.observer().and(traffic);
        var gateway = closeStack.push(new Gateway(
                gateway(config, revoked),
                new GatewayParts(vertx,
                        runners.runtime(new Backend.Onnx(ModelProcesses.USUAL_MEMORY, config.gateway().timeout())),
                        FileFenceStore.open(data.resolve("fences")),
                        observer, pool.feedback(), GatewayParts.Chance.system(),
                        Optional.of(meters::scrape))));

        var nodes = closeStack.push(new KnownNodes(
                new KnownNodes.Settings(node, config.otherNodes(), region, signer::sign), data.resolve("nodes"), json));
        var link = closeStack.push(new HttpRegistryLink(nodes,
                closeStack.push(new KeptRegistry(data.resolve("registry"), json)), PATIENCE, json));
        var artifacts = new RegionArtifacts(link::node);
        var cache = ArtifactCache.open(data.resolve("artifacts"), artifacts);
        var kubernetes = closeStack.push(new Kubernetes(
                new Kubernetes.Parts(config.gateway().host(), config.key(), artifacts, link::registration)));
        ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
        closeStack.push(background::shutdownNow);
        CompletableFuture<String> cluster = cluster(link, background);
        var _ = cluster.thenAccept(id -> PrometheusCluster.show(meters, id));
        var entries = closeStack.push(new BackendEntries(config,
                new BackendEntries.Parts(gateway, runners, telemetry, LABELS.capacity(), cluster, background,
                        fences -> new RouterConfig.Parts(fences, data, vertx, link::registration, observer::routed,
                                gateway::logged, (model, version) -> link.version(model, version).thenApply(
                                        answer -> answer.held().flatMap(ModelVersion::quarantineCause).isPresent())),
                        kubernetes)));
        var backends = new Backends(entries.of(config), link::tags);
        var watch = closeStack.push(new BackendWatch(config, changed -> {
            backends.replace(entries.of(changed));
            runners.limit(changed.totalModelBytes());
        }));
        var host = new HostByModel(backends, new GatewayHost(gateway, cache), link, watch::fault);
        var agent = closeStack.push(new RegionAgent(
                AgentSettings.of(region, config.policy(), data.resolve("analyses")).named(config.name())
                        .beside(pool.others()),
                new AgentParts(link, new RouterByModel(backends, gateway), host, new ObservationsByModel(backends),
                        journal, signer, json,
                        AgentClock.system(),
                        background)));
        closeStack.push(() -> {
            watch.close();
            agent.close();
            gateway.close(STREAMS);
            agent.store();
        });
        AgentMeters.register(meters, agent::status);
        closeStack.push(new AlarmLoop(new Alarms(watches, data.resolve("watches"), meters,
                model -> backends.of(model).steering().router().leavesProbationToWatch()),
                new AlarmLoop.Voice(link, signer, config.name(), journal.id()), agent::view))
                .start(new ScrapedRequests(model -> backends.of(model).steering().watched(), watches));
        gateway.page("/status", () -> agent.status().map(StatusPage::json).orElse("{}"));
        gateway.speak(new GrpcProtocol());
        gateway.speak(new OpenAiProtocol());
        gateway.speak(new PredictProtocol());
        pool.serve(gateway, journal.id());
        agent.start();
        gateway.start();
        file.ifPresent(written -> watch.start(written, host::follow));
    }

    /** The cluster's id, once the node knows it; asks until the background is shut down. */
    private static CompletableFuture<String> cluster(RegistryLink link, ExecutorService background) {
        var id = new CompletableFuture<String>();
        var _ = background.submit(() -> {
            return Poll.every(Duration.ofSeconds(1)).first(() -> link.view(RegistryLink.Freshness.LOCAL).get().held()
                    .map(RegionView::clusterId).filter(named -> !named.isEmpty())).map(id::complete);
        });
        return id;
    }

    private static GatewaySettings gateway(AgentConfig config, GatewayRevocations revoked) throws ConfigException {
        GatewaySettings settings = config.gatewaySettings().with(namers(config.gateway(), revoked));
        if (config.operations().isEmpty()) {
            return settings;
        }
        AgentConfig.Operations own = config.operations().get();
        SharedSecret token = KeyFiles.token("the operations token file ", own.token());
        if (token.shown().length() < SharedSecret.SHORTEST) {
            throw new ConfigException("the operations token in " + own.token() + " has " + token.shown().length()
                    + " characters; it needs at least " + SharedSecret.SHORTEST
                    + ", such as `openssl rand -hex 24` makes");
        }
        return settings.with(new GatewaySettings.Operations(own.address(), token.refusing(revoked)));
    }

    private static GatewaySettings.Namers namers(AgentConfig.Gateway gateway, GatewayRevocations revoked)
            throws ConfigException {
        if (gateway.proxy().isPresent()) {
            return new GatewaySettings.Namers.Proxy(
                    KeyFiles.token("the proxy's token file ", gateway.proxy().get()).refusing(revoked));
        }
        return gateway.trustCallers().orElse(false)
                ? new GatewaySettings.Namers.Everybody()
                : new GatewaySettings.Namers.Nobody();
    }

    private static Signer signer(Path key) throws ConfigException {
        try {
            return Signer.read(key);
        } catch (IOException e) {
            throw new ConfigException("the region's key cannot be used: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        closeStack.close();
    }

    /**
     * Runs an agent until the process is asked to stop.
     *
     * @param file from which the configuration was read; its backends are read again when they change
     * @return why it ended
     */
    public static ProcessExit run(Path file, AgentConfig config) {
        return run(Optional.of(file), config);
    }

    /** Runs an agent whose configuration does not change. */
    public static ProcessExit run(AgentConfig config) {
        return run(Optional.empty(), config);
    }

    private static ProcessExit run(Optional<Path> file, AgentConfig config) {
        LOG.info("agent of {} starts on {} with {}", config.region(), config.data(), Build.version());
        return ServerProcess.run("agent of " + config.region(), _ -> new AgentMain(file, config), AgentMain::exitFor);
    }

    private static ProcessExit exitFor(Exception failure) {
        return switch (failure) {
            case ConfigException config -> config.exit();
            case JournalDamagedException journal -> ProcessExit.STATE_DAMAGED;
            case FileFenceStore.Damaged fences -> ProcessExit.STATE_DAMAGED;
            case OtherBuildException data -> ProcessExit.BUILD_TOO_OLD;
            case PortException port -> ProcessExit.PORT_IN_USE;
            case BindException bind -> ProcessExit.PORT_IN_USE;
            default -> ProcessExit.CRASHED;
        };
    }
}
