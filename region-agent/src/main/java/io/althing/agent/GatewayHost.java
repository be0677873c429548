package io.althing.agent;

import io.althing.agent.port.VersionHost;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.backend.Runner;
import io.althing.serving.gateway.ArtifactCache;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.Rehearsal;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.openai.Preset;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.LoadingOrder;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Registration;
import io.althing.serving.runtime.Role;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes versions ready in the region's own gateway, with the promises of a {@link VersionHost}. What it serves stays in the cache until it is
 * released. An artifact named {@code reference-profile.json} is what training showed.
 */
public final class GatewayHost {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayHost.class);

    private final Gateway gateway;
    private final ArtifactCache cache;
    private final RecordJson json = new RecordJson();
    private final LoadingOrder order = new LoadingOrder();
    private final Map<Key, ReferenceProfile> profiles = new ConcurrentHashMap<>();

    private final Map<Key, Loaded> loaded = new ConcurrentHashMap<>();
    /** A version may be wanted for its recorded requests and for traffic at the same time. */
    private final Map<Key, Lock> turns = new ConcurrentHashMap<>();

    private record Key(ModelName model, VersionId version) {}

    /** A loaded version, and what it has on disk. */
    private record Loaded(ModelVersion version, RegisteredFiles files, Runner runner, Path directory,
            List<ArtifactCache.Pin> pins) {}

    public GatewayHost(Gateway gateway, ArtifactCache cache) {
        this.gateway = gateway;
        this.cache = cache;
    }

    /** See {@link VersionHost#install}. */
    public void install(ModelVersion version, Registration registration, Runner runner)
            throws IOException, ModelLoadException {
        install(version, registration, runner, Role.RESERVE);
    }

    /** The same for a version that is about to get that role. */
    public void install(ModelVersion version, Registration registration, Runner runner, Role role)
            throws IOException, ModelLoadException {
        var key = new Key(version.model(), version.version());
        Lock turn = turn(key);
        turn.lock();
        try {
            if (differs(version)) {
                release(version.model(), version.version());
            }
            if (differs(version)) {
                throw new IOException("other files under the same name still have users");
            }
            if (!loaded.containsKey(key)) {
                fetchAndLoad(version, registration, runner, role);
            }
        } finally {
            turn.unlock();
        }
    }

    /**
     * Has another runner take a loaded version over; the former one answers until then. Does nothing if the version is not loaded, or by that runner.
     *
     * @throws ModelLoadException if it stays where it is
     */
    public void move(ModelName model, VersionId version, Registration registration, Runner runner)
            throws ModelLoadException {
        var key = new Key(model, version);
        Lock turn = turn(key);
        turn.lock();
        try {
            Loaded now = loaded.get(key);
            if (now != null && !now.runner().equals(runner)) {
                load(now.version(), registration, runner, Role.RESERVE, now.directory());
                loaded.put(key, new Loaded(now.version(), now.files(), runner, now.directory(), now.pins()));
            }
        } finally {
            turn.unlock();
        }
    }

    /** Whether the version is loaded, and not by that runner. */
    public boolean runsElsewhere(ModelName model, VersionId version, Runner runner) {
        Loaded now = loaded.get(new Key(model, version));
        return now != null && !now.runner().equals(runner);
    }

    private boolean differs(ModelVersion version) {
        return files(version.model(), version.version()).filter(own -> !own.equals(RegisteredFiles.of(version)))
                .isPresent();
    }

    /** Empty unless the version is loaded. */
    public Optional<RegisteredFiles> files(ModelName model, VersionId version) {
        return Optional.ofNullable(loaded.get(new Key(model, version))).map(Loaded::files);
    }

    private Lock turn(Key key) {
        return turns.computeIfAbsent(key, _ -> new ReentrantLock());
    }

    private void fetchAndLoad(ModelVersion version, Registration registration, Runner runner, Role role)
            throws IOException, ModelLoadException {
        var key = new Key(version.model(), version.version());
        SortedMap<String, Sha256> files = new TreeMap<>();
        version.artifacts().forEach(file -> files.put(file.name(), file.digest()));
        files.remove(ReferenceBlob.NAME);
        List<ArtifactCache.Pin> pins = version.artifacts().stream().map(file -> cache.pin(file.digest())).toList();
        try {
            Path directory = cache.together(files);
            try {
                load(version, registration, runner, role, directory);
            } catch (ModelLoadException | RuntimeException e) {
                ArtifactCache.clear(directory);
                throw e;
            }
            loaded.put(key, new Loaded(version, RegisteredFiles.of(version), runner, directory, pins));
        } catch (ModelLoadException e) {
            pins.forEach(ArtifactCache.Pin::close);
            if (e.lasting()) {
                throw e;
            }
            throw e.isLoading() ? new VersionHost.StillLoading(e.why(), e) : new IOException(e.why(), e);
        } catch (IOException | RuntimeException e) {
            pins.forEach(ArtifactCache.Pin::close);
            throw e;
        }
        version.artifacts().stream().filter(file -> file.name().equals(ReferenceBlob.NAME)).findFirst()
                .ifPresent(learned -> learn(key, learned));
    }

    private void load(ModelVersion version, Registration registration, Runner runner, Role role, Path directory)
            throws ModelLoadException {
        var wanted = new WantedVersion(version.model(), version.version(),
                modelAmong(version, runner).map(directory::resolve), ModelSchema.of(version.ioSchema()), registration);
        LoadedModel ready;
        try (var _ = order.next()) {
            LOG.info("loading version {} of model {}{}", version.version(), version.model(),
                    wanted.examples().isPresent() ? ", and comparing its examples" : "");
            ready = runner.load(wanted, role);
        }
        gateway.install(version.model(), version.version(), wanted.declared(), ready);
    }

    /** The ONNX or GGUF file, or else the first; weights may lie in files of their own beside it. */
    private static Optional<String> modelAmong(ModelVersion version, Runner runner) throws ModelLoadException {
        List<String> files = version.artifacts().stream().map(Artifact::name)
                .filter(name -> !name.equals(ReferenceBlob.NAME) && !name.equals(Examples.NAME)).toList();
        List<String> models = files.stream().filter(name -> name.endsWith(".onnx")).toList();
        if (models.size() > 1 && runner.needsFile()) {
            throw new ModelLoadException(version.model(), version.version(), "it has " + models.size() + " models: "
                    + String.join(", ", models) + "; register each as a model of its own, or join them into one file");
        }
        return Stream.of(models.stream(), files.stream().filter(name -> name.endsWith(".gguf")),
                files.stream().filter(name -> !name.equals(Preset.FILE)), files.stream()).flatMap(names -> names)
                .findFirst();
    }

    private void learn(Key key, Artifact artifact) {
        try {
            profiles.put(key, ReferenceBlob.read(json, Blob.of(Files.readAllBytes(cache.get(artifact.digest())))));
        } catch (IOException | RecordJson.Problem | IllegalArgumentException e) {
            LOG.warn(
                    "the reference profile {} of version {} of model {} cannot be used ({}); its requests are not compared "
                            + "with training",
                    artifact.digest(), key.version(), key.model(), e.getMessage());
        }
    }

    /** See {@link VersionHost#rehearse}. */
    public Rehearsal rehearse(ModelVersion version, Sha256 recording) throws IOException {
        try (ArtifactCache.Pin pin = cache.pin(recording)) {
            LOG.debug("{} is kept while {} answers it", pin, version.version());
            return gateway.rehearse(version.model(), version.version(), cache.get(recording));
        }
    }

    /** See {@link VersionHost#release}. */
    public void release(ModelName model, VersionId version) throws IOException {
        var key = new Key(model, version);
        Lock turn = turn(key);
        turn.lock();
        try {
            if (!gateway.uninstall(model, version)) {
                return;
            }
            profiles.remove(key);
            Optional<Loaded> files = Optional.ofNullable(loaded.remove(key));
            if (files.isPresent()) {
                cache.discard(files.get().directory(), files.get().pins());
            }
        } finally {
            turn.unlock();
        }
    }

    /** See {@link VersionHost#probe}. */
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return gateway.probe(model, version);
    }

    /** See {@link VersionHost#profile}. */
    public Optional<ReferenceProfile> profile(ModelName model, VersionId version) {
        return Optional.ofNullable(profiles.get(new Key(model, version)));
    }
}
