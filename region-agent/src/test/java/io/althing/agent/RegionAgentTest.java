package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.AgentClock;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.VersionHost;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionAgentTest {
    @Test
    void the_agents_thread_goes_on_after_an_error(@TempDir Path directory) throws Exception {
        try (var world = new World(directory)) {
            Station station = world.station(World.EU);
            var failed = new AtomicBoolean();
            var after = new CountDownLatch(5);
            AgentTime begin = AgentClock.system().now();
            AgentClock clock = () -> {
                if (Thread.currentThread().getName().startsWith("agent-")) {
                    if (failed.compareAndSet(false, true)) {
                        throw new OutOfMemoryError("Java heap space");
                    }
                    after.countDown();
                }
                return begin;
            };
            var settings = AgentSettings.of(World.EU, directory.resolve("none.yaml"), directory.resolve("memory"));
            try (var agent = new RegionAgent(settings,
                    new AgentParts(station.link, station.router, VersionHost.elsewhere(), station.traffic,
                            station.journal, world.signer(World.EU), world.codecs().json(), clock, Runnable::run))) {
                agent.start();
                assertThat(after.await(20, TimeUnit.SECONDS)).isTrue();
            }
        }
    }
}
