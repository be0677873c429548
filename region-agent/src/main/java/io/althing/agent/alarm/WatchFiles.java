package io.althing.agent.alarm;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.althing.files.DurableFiles;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.WatchedVersion;
import io.althing.watch.VersionWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One file for the watch of each version. A watch works without its file, so a fault of the disk is only logged. */
final class WatchFiles {
    private static final Logger LOG = LoggerFactory.getLogger(WatchFiles.class);
    private static final JsonMapper JSON = JsonMapper.builder().visibility(PropertyAccessor.FIELD, Visibility.ANY)
            .build();

    private final Path directory;
    /** The files of each model by their common prefix, the one that was stored last first. */
    private final Map<String, SequencedSet<Path>> stored = new HashMap<>();

    WatchFiles(Path directory) {
        this.directory = directory;
        Stream.ofNullable(directory.toFile().listFiles((_, name) -> name.contains("-") && name.endsWith(".json")))
                .flatMap(Stream::of).map(file -> Map.entry(file, file.lastModified()))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .forEach(file -> stored(file.getName().substring(0, file.getName().indexOf('-') + 1))
                        .addFirst(file.toPath()));
    }

    private SequencedSet<Path> stored(String prefix) {
        return stored.computeIfAbsent(prefix, _ -> new LinkedHashSet<>(2));
    }

    boolean isLatest(ModelName model, VersionId version) {
        return newestFirst(model).findFirst().equals(Optional.of(file(model, version)));
    }

    Optional<VersionWatch> read(ModelName model, VersionId version) {
        return read(model, file(model, version));
    }

    /** The watch of the model that was stored last. */
    Optional<VersionWatch> latest(ModelName model) {
        return newestFirst(model).findFirst().flatMap(file -> read(model, file));
    }

    private static Optional<VersionWatch> read(ModelName model, Path file) {
        try {
            return Files.exists(file)
                    ? Optional.ofNullable(JSON.readValue(file.toFile(), VersionWatch.class))
                    : Optional.empty();
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so a watch of {} learns its past anew: {}", file, model, e.getMessage());
            return Optional.empty();
        }
    }

    void write(ModelName model, VersionId version, WatchedVersion watched) {
        try {
            DurableFiles.replace(file(model, version), JSON.writeValueAsBytes(watched.with(JSON::valueToTree)));
            stored(prefix(model)).addFirst(file(model, version));
        } catch (IOException e) {
            LOG.warn("the watch of {} {} cannot be stored, so a restart would set it back: {}", model, version,
                    e.toString());
        }
    }

    /** Deletes the model's files, except those of the served versions and so many of the latest others. */
    void prune(ModelName model, Set<VersionId> served, int others) {
        List<Path> needed = served.stream().map(version -> file(model, version)).toList();
        for (Path file : newestFirst(model).filter(each -> !needed.contains(each)).skip(others).toList()) {
            try {
                Files.deleteIfExists(file);
                stored(prefix(model)).remove(file);
            } catch (IOException e) {
                LOG.warn("an old watch of {} cannot be deleted: {}", model, e.toString());
            }
        }
    }

    private Stream<Path> newestFirst(ModelName model) {
        return stored(prefix(model)).stream();
    }

    private static String prefix(ModelName model) {
        return Sha256.of(model.value()).value() + "-";
    }

    /** Names may be long, and may differ in letter case alone. */
    private Path file(ModelName model, VersionId version) {
        return directory.resolve(prefix(model) + Sha256.of(version.value()).value() + ".json");
    }
}
