package io.althing.node;

import io.althing.agent.port.OtherGateways;
import io.althing.agent.port.Signer;
import io.althing.node.config.AgentConfig;
import io.althing.node.process.CloseStack;
import io.althing.pool.OwnAddress;
import io.althing.pool.Pool;
import io.althing.pool.PoolLink;
import io.althing.pool.PoolPage;
import io.althing.pool.Seal;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.Watches;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.function.BiConsumer;

/** Connects a gateway with its agent's counts: by a {@link Pool} if the agent has a name, else directly. */
final class AgentPool implements AutoCloseable {
    private final CloseStack closeStack = new CloseStack();
    private final TrafficObserver observer;
    private final FeedbackSink feedback;
    private final OtherGateways others;
    private final BiConsumer<Gateway, String> serve;

    AgentPool(AgentConfig config, Telemetry telemetry, Watches watches, Signer signer, Vertx vertx) throws IOException {
        if (config.name().isEmpty()) {
            observer = watches.and(telemetry);
            feedback = telemetry;
            others = OtherGateways.NONE;
            serve = (_, _) -> {};
            return;
        }
        URI address = config.gateway().advertise().isPresent()
                ? config.gateway().advertise().get()
                : OwnAddress.of(config.gateway().address(), config.api());
        var pool = new Pool(telemetry, watches, new SecureRandom().nextLong() | 1, System::nanoTime);
        var seal = new Seal(signer);
        PoolLink link = closeStack.push(new PoolLink(pool, seal, address, vertx).start());
        observer = pool;
        feedback = link;
        others = link;
        serve = (gateway, journal) -> gateway.speak(new PoolPage(pool, seal, journal, vertx));
    }

    TrafficObserver observer() {
        return observer;
    }

    FeedbackSink feedback() {
        return feedback;
    }

    OtherGateways others() {
        return others;
    }

    /** Lets the others read this gateway. */
    void serve(Gateway gateway, String journal) {
        serve.accept(gateway, journal);
    }

    @Override
    public void close() {
        closeStack.close();
    }
}
