package io.althing.chaos.workload;

import io.althing.chaos.arena.Gateways;
import io.althing.chaos.history.RolloutLine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Asks every gateway, five times a second, what it serves. */
public final class GatewayWatch implements AutoCloseable {
    private static final long EVERY_MILLIS = 200;

    private final List<Thread> threads = new ArrayList<>();
    private final Gateways agents;
    private final String model;
    private final Recorder recorder;

    private GatewayWatch(Gateways agents, String model, Recorder recorder) {
        this.agents = agents;
        this.model = model;
        this.recorder = recorder;
    }

    /** Starts it. */
    public static GatewayWatch start(Gateways agents, String model, Recorder recorder) {
        var watch = new GatewayWatch(agents, model, recorder);
        agents.regions().forEach(region -> watch.threads.add(Thread.ofVirtual().start(() -> watch.run(region))));
        return watch;
    }

    private void run(String region) {
        try {
            while (true) {
                long called = recorder.now();
                agents.serving(region, model)
                        .ifPresent(serving -> recorder.add(new RolloutLine.Gateway(region, called, recorder.now(),
                                serving.path("stable").asText(), serving.at("/canary/version").asText(),
                                serving.at("/canary/weightBasisPoints").asInt())));
                TimeUnit.MILLISECONDS.sleep(EVERY_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
