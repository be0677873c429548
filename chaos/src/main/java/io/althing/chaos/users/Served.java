package io.althing.chaos.users;

import io.althing.agent.port.Observations;
import io.althing.agent.port.VersionHost;
import io.althing.chaos.sim.part.Metrics;
import io.althing.chaos.sim.part.SimGateway;
import io.althing.registry.ModelVersion;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmOverride;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.OnProbation;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The shipped gateway and telemetry with their default settings, in the process of a simulated agent. */
final class Served implements SimGateway {
    /** As an agent is started. */
    private static final FeedbackJoin.Settings LABELS = new FeedbackJoin.Settings(Duration.ofMinutes(1), 100_000);
    private static final int THREADS = 8;

    private final Place place;
    private final World world;
    private final Loop loop;
    private final Telemetry telemetry;
    private final Gateway gateway;
    private long ids;

    /**
     * What all processes of the region share.
     *
     * @param restarts whether a further process is still to come
     */
    record World(Map<VersionId, Nature> natures, BooleanSupplier outage, BooleanSupplier restarts) {}

    Served(Place place, World world) {
        this.place = place;
        this.world = world;
        var time = new LoopTime(place.agenda());
        this.loop = new Loop(time);
        this.telemetry = new Telemetry(LABELS, time::nanos);
        GatewaySettings standard = GatewaySettings.standard(place.region(), new GatewaySettings.Address("simulated", 1))
                .with(new GatewaySettings.Namers.Everybody());
        GatewaySettings.Limits limits = standard.limits();
        var settings = new GatewaySettings(standard.region(), standard.address(), standard.patience(),
                standard.breaker(),
                new GatewaySettings.Limits(1, THREADS, limits.queuePerVersion(), limits.bodyBytes()),
                standard.operations(), standard.namers());
        String process = "%08x".formatted(place.dice().below(Integer.MAX_VALUE));
        var chance = new GatewayParts.Chance(() -> process + "-" + ids++, time::nanos,
                (name, most, queue) -> new Workers(time, most, queue));
        this.gateway = new Gateway(settings, new GatewayParts(loop.vertx(),
                new Models(time, place.dice().of("models"), world.natures(), world.outage()), place.fences(), telemetry,
                telemetry, chance, Optional.empty()));
        try {
            gateway.start();
        } catch (IOException e) {
            throw new UncheckedIOException("a simulated gateway needs no port", e);
        }
    }

    /** A user's request arrives; refused if the process has ended. */
    boolean receive(HttpServerRequest request) {
        if (!place.life().over()) {
            loop.receive(request);
        }
        return !place.life().over();
    }

    /** Somebody tells what became of a request; empty if the process has ended. */
    Optional<FeedbackSink.Fate> tell(FeedbackSink.Feedback feedback) {
        return place.life().over() ? Optional.empty() : Optional.of(telemetry.label(feedback));
    }

    /** What it says that it serves. */
    ActualWeights actual(ModelName model) {
        return gateway.actual(model);
    }

    @Override
    public TrafficRouter router() {
        return new Watched();
    }

    /** The gateway's own routes; every change is looked at. */
    private final class Watched implements TrafficRouter {
        @Override
        public ActualWeights apply(RouteTarget target) {
            place.life().require();
            ActualWeights before = gateway.actual(target.model());
            ActualWeights after = gateway.apply(target);
            if (!before.equals(after)) {
                place.check().routed(place.region(), before, after);
            }
            return after;
        }

        @Override
        public ActualWeights actual(ModelName model) {
            return gateway.actual(model);
        }

        @Override
        public Optional<FenceStore.Fence> fence(ModelName model) {
            return gateway.fence(model);
        }

        @Override
        public boolean place(ModelName model, List<ArmOverride> testers) {
            return gateway.place(model, testers);
        }

        @Override
        public boolean probation(ModelName model, Optional<OnProbation> version) {
            return gateway.probation(model, version);
        }

        @Override
        public RouterCapabilities capabilities() {
            return gateway.capabilities();
        }

        @Override
        public void close() {
            // ends with its process
        }
    }

    /** Who was counted is written down at every check, for the next process. Where none comes that would take most of a life's time. */
    @Override
    public Observations observations() {
        Observations whole = Observations.of(telemetry, LABELS.capacity());
        return (Observations) Proxy.newProxyInstance(Observations.class.getClassLoader(),
                new Class<?>[]{Observations.class},
                (proxy, asked, arguments) -> asked.getName().equals("counted") && !world.restarts().getAsBoolean()
                        ? Optional.empty()
                        : asked.invoke(whole, arguments));
    }

    @Override
    public VersionHost host() {
        return new VersionHost() {
            @Override
            public void install(ModelVersion version) throws ModelLoadException {
                place.life().require();
                gateway.install(version.model(), version.version(), Path.of("model"),
                        ModelSchema.of(version.ioSchema()));
            }

            @Override
            public void release(ModelName model, VersionId version) {
                gateway.uninstall(model, version);
            }
        };
    }

    @Override
    public void metrics(Metrics now) {
        // tells what is so
    }

    @Override
    public void unavailable(boolean now) {
        // is in the agent's own process
    }
}
