package io.althing.agent.backend;

import io.althing.agent.GatewayHost;
import io.althing.agent.link.RegistryLink;
import io.althing.agent.port.VersionHost;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.backend.Runner;
import io.althing.serving.gateway.Rehearsal;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads each version as its model's entry says, and again when that has changed. */
public final class HostByModel implements VersionHost {
    private static final Logger LOG = LoggerFactory.getLogger(HostByModel.class);

    private final Backends backends;
    private final GatewayHost gateway;
    private final RegistryLink link;
    private final Supplier<Optional<String>> listFault;
    /** Why versions still run in their former backends. */
    private final Map<VersionRef, String> unmoved = new ConcurrentHashMap<>();
    private final Map<Runner, Thread> moves = new HashMap<>();

    /** @param listFault why the list of entries as it is written is not in use; any thread, at once */
    public HostByModel(Backends backends, GatewayHost gateway, RegistryLink link,
            Supplier<Optional<String>> listFault) {
        this.backends = backends;
        this.gateway = gateway;
        this.link = link;
        this.listFault = listFault;
    }

    @Override
    public void install(ModelVersion version) throws IOException, ModelLoadException {
        install(version, Role.RESERVE);
    }

    @Override
    public void installCanary(ModelVersion version) throws IOException, ModelLoadException {
        install(version, Role.COMPARED);
    }

    private void install(ModelVersion version, Role role) throws IOException, ModelLoadException {
        Optional<Runner> runner = backends.hold(version.model(), version.version()).runner();
        VersionHost host = backends.steering(version.model()).host();
        host.install(version);
        if (runner.isEmpty()) {
            return;
        }
        try {
            gateway.install(version, link.registration(version.model(), version.version()), runner.get(), role);
        } catch (ModelLoadException e) {
            host.release(version.model(), version.version());
            throw e;
        } finally {
            releaseUnlessLoaded(version.model(), version.version());
        }
    }

    /**
     * Begins to move the loaded versions whose backend has changed, one after the other for each new backend, and gives up the moves to backends that nobody
     * wants any more. Each version serves on where it is until the new backend has it. For one thread.
     *
     * @return whether all are moved
     */
    public boolean follow() {
        Map<Runner, List<VersionRef>> due = new HashMap<>();
        for (VersionRef version : backends.versions()) {
            // the model may have been tagged for its new entry just now
            var _ = link.version(version.model(), version.version()).join();
            backends.of(version.model()).runner()
                    .filter(runner -> gateway.runsElsewhere(version.model(), version.version(), runner))
                    .ifPresentOrElse(runner -> due.computeIfAbsent(runner, _ -> new ArrayList<>()).add(version),
                            () -> unmoved.remove(version));
        }
        moves.values().removeIf(thread -> !thread.isAlive());
        moves.forEach((runner, thread) -> {
            if (!due.containsKey(runner)) {
                thread.interrupt();
            }
        });
        due.forEach((runner, versions) -> {
            versions.forEach(version -> unmoved.putIfAbsent(version,
                    version.model() + " " + version.version() + " still runs in its former backend; it is moving"));
            moves.computeIfAbsent(runner, _ -> Thread.ofPlatform().name("backend-move").daemon().start(() -> versions
                    .stream().filter(version -> wants(version, runner)).forEach(version -> move(version, runner))));
        });
        return due.isEmpty();
    }

    private boolean wants(VersionRef version, Runner runner) {
        return backends.of(version.model()).runner().equals(Optional.of(runner));
    }

    private void move(VersionRef version, Runner runner) {
        try {
            gateway.move(version.model(), version.version(), link.registration(version.model(), version.version()),
                    runner);
            unmoved.remove(version);
        } catch (ModelLoadException e) {
            String why = version.model() + " " + version.version() + " stays in its former backend, until the agent"
                    + " restarts at the latest; the new one cannot serve it: " + e.why();
            if (wants(version, runner) && !why.equals(unmoved.put(version, why))) {
                LOG.error("{}", why);
            }
        }
    }

    @Override
    public void release(ModelName model, VersionId version) throws IOException {
        try {
            gateway.release(model, version);
            if (gateway.files(model, version).isEmpty()) {
                backends.steering(model).host().release(model, version);
            }
        } finally {
            releaseUnlessLoaded(model, version);
        }
    }

    private void releaseUnlessLoaded(ModelName model, VersionId version) {
        if (gateway.files(model, version).isEmpty()) {
            backends.release(model, version);
            unmoved.remove(new VersionRef(model, version));
        }
    }

    @Override
    public Duration loading(ModelName model) {
        return backends.of(model).loading();
    }

    @Override
    public Stream<String> troubles() {
        return Stream.of(listFault.get().stream(), unmoved.values().stream().sorted(),
                backends.steerings().stream().map(Steering::host).distinct().flatMap(VersionHost::troubles),
                backends.behind().stream().map(model -> model + " keeps its former router and prometheus while it is"
                        + " served; restart the agent to change them"))
                .flatMap(sentences -> sentences);
    }

    @Override
    public Rehearsal rehearse(ModelVersion version, Sha256 recording) throws IOException {
        return backends.of(version.model()).runner().isEmpty()
                ? VersionHost.super.rehearse(version, recording)
                : gateway.rehearse(version, recording);
    }

    @Override
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return gateway.probe(model, version).or(() -> backends.steering(model).host().probe(model, version));
    }

    @Override
    public Optional<RegisteredFiles> files(ModelName model, VersionId version) {
        return gateway.files(model, version);
    }

    @Override
    public Optional<ReferenceProfile> profile(ModelName model, VersionId version) {
        return gateway.profile(model, version);
    }
}
