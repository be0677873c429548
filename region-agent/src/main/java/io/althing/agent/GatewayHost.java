package io.althing.agent;

import io.althing.canary.ReferenceProfile;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.registry.Artifact;
import io.althing.registry.Blob;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.Sha256;
import io.althing.registry.VersionId;
import io.althing.serving.gateway.ArtifactCache;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.Rehearsal;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.ModelLoadException;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes versions ready in the region's own gateway. An artifact named {@code reference-profile.json} is what training showed; the file named {@code *.onnx}, or the first, is the model, and the
 * others lie beside it. */
final class GatewayHost implements VersionHost {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayHost.class);

    private final Gateway gateway;
    private final ArtifactCache cache;
    private final RecordJson json = new RecordJson();
    private final Map<Key, ReferenceProfile> profiles = new ConcurrentHashMap<>();

    private final Map<Key, Loaded> loaded = new ConcurrentHashMap<>();
    /** A version may be wanted for its recorded requests and for traffic at the same time. */
    private final Map<Key, Lock> turns = new ConcurrentHashMap<>();

    private record Key(ModelName model, VersionId version) {}

    /** What a loaded version has on disk. */
    private record Loaded(RegisteredFiles files, Path directory, List<ArtifactCache.Pin> pins) {}

    GatewayHost(Gateway gateway, ArtifactCache cache) {
        this.gateway = gateway;
        this.cache = cache;
    }

    @Override
    public void install(ModelVersion version) throws IOException, ModelLoadException {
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
            if (!gateway.installed(version.model()).contains(version.version())) {
                install(key, version);
            }
        } finally {
            turn.unlock();
        }
    }

    private boolean differs(ModelVersion version) {
        return files(version.model(), version.version()).filter(own -> !own.equals(RegisteredFiles.of(version)))
                .isPresent();
    }

    @Override
    public Optional<RegisteredFiles> files(ModelName model, VersionId version) {
        return Optional.ofNullable(loaded.get(new Key(model, version))).map(Loaded::files);
    }

    private Lock turn(Key key) {
        return turns.computeIfAbsent(key, first -> new ReentrantLock());
    }

    private void install(Key key, ModelVersion version) throws IOException, ModelLoadException {
        SortedMap<String, Sha256> files = new TreeMap<>();
        Optional<Artifact> profile = Optional.empty();
        for (Artifact artifact : version.artifacts()) {
            if (artifact.name().equals(ReferenceBlob.NAME)) {
                profile = Optional.of(artifact);
            } else {
                files.put(artifact.name(), artifact.digest());
            }
        }
        String model = modelAmong(version);
        List<ArtifactCache.Pin> pins = version.artifacts().stream().map(file -> cache.pin(file.digest())).toList();
        try {
            Path directory = cache.together(files);
            try {
                gateway.install(version.model(), version.version(), directory.resolve(model),
                        ModelSchema.of(version.ioSchema()));
            } catch (ModelLoadException | RuntimeException e) {
                ArtifactCache.clear(directory);
                throw e;
            }
            loaded.put(key, new Loaded(RegisteredFiles.of(version), directory, pins));
        } catch (ModelLoadException e) {
            pins.forEach(ArtifactCache.Pin::close);
            if (!e.lasting()) {
                throw new IOException(e.why(), e);
            }
            throw e;
        } catch (IOException | RuntimeException e) {
            pins.forEach(ArtifactCache.Pin::close);
            throw e;
        }
        profile.ifPresent(learned -> learn(key, learned));
    }

    /** Weights may lie in files of their own beside the model. */
    private String modelAmong(ModelVersion version) throws ModelLoadException {
        List<String> files = version.artifacts().stream().map(Artifact::name)
                .filter(name -> !name.equals(ReferenceBlob.NAME) && !name.equals(Examples.NAME)).toList();
        List<String> models = files.stream().filter(name -> name.endsWith(".onnx")).toList();
        if (files.isEmpty()) {
            throw new ModelLoadException(version.model(), version.version(),
                    "it has no file; register a new version with its model");
        }
        if (models.size() > 1 && gateway.needsFile()) {
            throw new ModelLoadException(version.model(), version.version(), "it has " + models.size() + " models: "
                    + String.join(", ", models) + "; register each as a model of its own, or join them into one file");
        }
        return models.isEmpty() ? files.getFirst() : models.getFirst();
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

    @Override
    public Rehearsal rehearse(ModelVersion version, Sha256 recording) throws IOException {
        try (ArtifactCache.Pin pin = cache.pin(recording)) {
            LOG.debug("{} is kept while {} answers it", pin, version.version());
            return gateway.rehearse(version.model(), version.version(), cache.get(recording));
        }
    }

    @Override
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

    @Override
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return gateway.probe(model, version);
    }

    @Override
    public Optional<ReferenceProfile> profile(ModelName model, VersionId version) {
        return Optional.ofNullable(profiles.get(new Key(model, version)));
    }
}
