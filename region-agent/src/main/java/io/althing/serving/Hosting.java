package io.althing.serving;

import io.althing.registry.ModelName;
import io.althing.registry.VersionId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions that are loaded and warm. Safe for use by several threads. */
final class Hosting {
    /** Not static: a {@link TrialProcess} would spend time on starting the log. */
    private final Logger log = LoggerFactory.getLogger(Hosting.class);
    private final ModelRuntime runtime;
    private final GatewaySettings settings;
    private final GatewayParts.Chance chance;
    private final Map<String, Map<String, HostedVersion>> models = new ConcurrentHashMap<>();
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
            loaded = ready(runtime, new Wanted(model, version, artifact, declared), Examples.beside(artifact),
                    settings.patience().deadline());
        }
        synchronized (models) {
            if (closed) {
                loaded.close();
                throw ModelLoadException.forNow(model, version, "the gateway stops", null);
            }
            if (find(model.value(), version.value()).isPresent()) {
                loaded.close();
                return;
            }
            models.computeIfAbsent(model.value(), name -> new ConcurrentHashMap<>()).put(version.value(),
                    new HostedVersion(model, version, loaded, settings.limits(), chance, room));
        }
        log.info("version {} of model {} is loaded and ready", version, model);
    }

    /** A version to be loaded, and what it was registered to read and write. */
    record Wanted(ModelName model, VersionId version, Path artifact, ModelSchema declared) {}

    /** Loads a version, compares it with what was declared and with the examples, if there are any, and asks it until it is warm. */
    static LoadedModel ready(ModelRuntime runtime, Wanted wanted, Optional<Path> examples, Duration patience)
            throws ModelLoadException {
        LoadedModel loaded = runtime.load(wanted.model(), wanted.version(), wanted.artifact(), wanted.declared());
        try {
            List<String> differences = loaded.schema().differencesFrom(wanted.declared());
            if (!differences.isEmpty()) {
                throw new ModelLoadException(wanted.model(), wanted.version(), "its ioSchema is not that of its model: "
                        + String.join("; ", differences) + ". Register a new version with the model's own tensors");
            }
            loaded.warm(wanted.declared(), patience);
            if (examples.isPresent()) {
                compare(loaded, wanted, examples.get());
            }
        } catch (ModelLoadException | Error e) {
            loaded.close();
            throw e;
        } catch (InferenceException e) {
            loaded.close();
            throw ModelLoadException.unanswered(wanted.model(), wanted.version(), e);
        } catch (RuntimeException e) {
            loaded.close();
            throw new ModelLoadException(wanted.model(), wanted.version(),
                    "it loads but gives no answer: " + e.getMessage(), e);
        }
        return loaded;
    }

    private static void compare(LoadedModel loaded, Wanted wanted, Path examples)
            throws ModelLoadException, InferenceException {
        try {
            Optional<String> difference = Examples.difference(loaded, examples, System::nanoTime);
            if (difference.isPresent()) {
                OnnxWords words = OnnxWords.of(wanted.artifact());
                throw new ModelLoadException(wanted.model(), wanted.version(), difference.get()
                        + words.misread().map(why -> ". A likely cause: " + why).orElse("") + words.unseen());
            }
        } catch (IllegalArgumentException e) {
            throw new ModelLoadException(wanted.model(), wanted.version(),
                    "its examples cannot be compared: " + e.getMessage(), e);
        } catch (IOException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(), "its examples cannot be read: " + e, e);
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

    String platform() {
        return runtime.platform();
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
