package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.Journal;
import io.althing.agent.journal.JournalDamagedException;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.AgentStatus;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** One region's agent with everything around it. */
final class Station {
    private final World world;
    final Region region;
    final String name;
    final FakeRouter router;
    final FakeLink link;
    final ScriptedTraffic traffic;
    /** How often each version answers rightly here. */
    final Map<VersionId, Double> accuracy = new HashMap<>(World.ACCURACY);
    final FakeHost host;
    Journal journal;
    RegionAgent agent;
    /** Whether the agent's process is away. */
    boolean down;
    /** The agent's own policy file, once it has a name. */
    Optional<Path> file = Optional.empty();
    private final Map<RolloutId, Supplier<byte[]>> analyses = new ConcurrentHashMap<>();
    private int starts;
    private Optional<String> called = Optional.empty();
    private Optional<Users> users = Optional.empty();

    Station(World world, Region region, String name, FakeRouter router, FakeLink link) {
        this.world = world;
        this.host = new FakeHost(world.broken, world.away, World.ACCURACY);
        this.region = region;
        this.name = name;
        this.router = router;
        this.link = link;
        this.traffic = new ScriptedTraffic(router, () -> world.time().nanos(), 400, accuracy);
        this.journal = journal();
        this.agent = agent();
    }

    Path journalFile() {
        return world.directory.resolve("journal-" + region + "-" + name + ".jsonl");
    }

    private Journal journal() {
        try {
            return Journal.open(journalFile(),
                    new Journal.Parts(region, "journal-" + name + "-" + starts++, world.codecs().json(),
                            () -> world.time().wall()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (JournalDamagedException e) {
            throw new AssertionError(e);
        }
    }

    private RegionAgent agent() {
        var usual = AgentSettings.of(region, file.orElse(world.policyPath(region)),
                world.directory.resolve("memory-" + region + name));
        var settings = new AgentSettings(region, new LazyAnalyses(usual.files(), analyses), usual.refresh(),
                usual.pulse()).named(called);
        var fresh = new RegionAgent(settings,
                new AgentParts(link, router, host, users.map(Users::observed).orElse(traffic), journal,
                        world.signer(region), world.codecs().json(), world::time, host::run));
        fresh.listen(() -> {});
        return fresh;
    }

    /** The process dies and comes back: what was only in memory is gone. */
    void restart() {
        try {
            journal.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        journal = journal();
        agent = agent();
    }

    /** What the agent kept of a rollout's analysis is gone. */
    void loses(RolloutId rollout) {
        assertThat(analyses.remove(rollout)).isNotNull();
    }

    /** Restarts the agent with its name and a copy of the region's policy file. */
    Station named() throws IOException {
        return named(name);
    }

    Station named(String as) throws IOException {
        called = Optional.of(as);
        file = Optional.of(Files.copy(world.policyPath(region), world.directory.resolve(region + name + ".yaml")));
        restart();
        return this;
    }

    /** Single users, who come in place of the scripted traffic from the first call on. */
    Users users() {
        if (users.isEmpty()) {
            users = Optional.of(new Users(router, () -> world.time().nanos(), accuracy));
            restart();
        }
        return users.orElseThrow();
    }

    void tick() {
        if (!down) {
            users.ifPresent(Users::come);
            agent.tick();
        }
    }

    AgentStatus status() {
        return agent.status().orElseThrow();
    }
}
