package io.althing.serving.gateway;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.hosting.Capacity;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.protocol.Served;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.LoadingOrder;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.upstream.Remote;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions that are loaded and warm. Safe for use by several threads. */
final class Hosting {
    private static final Logger LOG = LoggerFactory.getLogger(Hosting.class);
    private final ModelRuntime runtime;
    private final GatewaySettings settings;
    private final GatewayParts.Chance chance;
    private final Map<String, Map<String, HostedVersion>> models = new ConcurrentHashMap<>();
    /** Guarded by {@link #models}. */
    private final Map<ModelName, ModelSchema> additions = new HashMap<>();
    private final BodyRoom room = BodyRoom.ofThisProcess();
    private final LoadingOrder order = new LoadingOrder();
    private volatile boolean closed;

    Hosting(ModelRuntime runtime, GatewaySettings settings, GatewayParts.Chance chance) {
        this.runtime = runtime;
        this.settings = settings;
        this.chance = chance;
    }

    /** Loads and warms a version, while others are loaded as well; does nothing if it is loaded. */
    void install(ModelName model, VersionId version, Path artifact, ModelSchema declared)
            throws ModelLoadException {
        if (find(model.value(), version.value()).isPresent()) {
            return;
        }
        LoadedModel loaded;
        try (var turn = order.next()) {
            Optional<Path> examples = Examples.beside(artifact);
            LOG.info("loading version {} of model {}{}", version, model,
                    examples.isPresent() ? ", and comparing its examples" : "");
            loaded = Loading.ready(runtime, new WantedVersion(model, version, artifact, declared), examples,
                    settings.patience().deadline());
        }
        synchronized (models) {
            if (find(model.value(), version.value()).isPresent()) {
                loaded.close();
            } else {
                put(model, version, declared, loaded);
            }
        }
    }

    /**
     * Hosts a version that is loaded and warm.
     *
     * @return the one whose place it takes, for the caller to close
     */
    Optional<HostedVersion> put(ModelName model, VersionId version, ModelSchema declared, LoadedModel loaded)
            throws ModelLoadException {
        synchronized (models) {
            if (closed) {
                loaded.close();
                throw ModelLoadException.forNow(model, version, "the gateway stops", null);
            }
            Capacity capacity = settings.limits().capacity();
            String platform = loaded instanceof Remote ? "upstream" : runtime.platform();
            var hosted = new HostedVersion(new Served(model, version, loaded.schema(), loaded, platform), declared,
                    capacity, chance.workers().of(model + "-" + version, capacity.threads(), capacity.queue()),
                    chance.nanoClock(), room);
            hosted.allow(additions.getOrDefault(model, ModelSchema.UNKNOWN));
            LOG.info("version {} of model {} is loaded and ready", version, model);
            return Optional.ofNullable(
                    models.computeIfAbsent(model.value(), _ -> new ConcurrentHashMap<>()).put(version.value(), hosted));
        }
    }

    void allow(ModelName model, ModelSchema added) {
        synchronized (models) {
            if (!added.equals(additions.put(model, added))) {
                versions(model.value()).forEach(hosted -> hosted.allow(added));
            }
        }
    }

    /** Takes a version out of the table, so that nobody finds it any more; the caller closes it. */
    Optional<HostedVersion> remove(ModelName model, VersionId version) {
        Map<String, HostedVersion> versions = models.get(model.value());
        return versions == null ? Optional.empty() : Optional.ofNullable(versions.remove(version.value()));
    }

    Optional<HostedVersion> find(String model, String version) {
        Map<String, HostedVersion> versions = models.get(model);
        return versions == null ? Optional.empty() : Optional.ofNullable(versions.get(version));
    }

    /** The loaded versions of a model, sorted by name. */
    List<HostedVersion> versions(String model) {
        return List.copyOf(new TreeMap<>(models.getOrDefault(model, Map.of())).values());
    }

    /** For the bodies of all requests and answers. */
    BodyRoom room() {
        return room;
    }

    boolean closed() {
        return closed;
    }

    /** Lets all versions end what they have, at the same time; does not wait for one that is being loaded. */
    void close() {
        List<HostedVersion> all;
        synchronized (models) {
            closed = true;
            all = models.values().stream().flatMap(versions -> versions.values().stream()).toList();
            models.clear();
        }
        all.forEach(HostedVersion::stop);
        long end = System.nanoTime() + settings.patience().deadline().toNanos();
        all.forEach(hosted -> hosted.close(Duration.ofNanos(Math.max(0, end - System.nanoTime()))));
    }
}
