package io.althing.agent.alarm;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.althing.files.DurableFiles;
import io.althing.registry.ModelName;
import io.althing.registry.Sha256;
import io.althing.registry.VersionId;
import io.althing.telemetry.WatchedVersion;
import io.althing.watch.VersionWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One file for the watch of each version. A watch works without its file, so a fault of the disk is only logged. */
final class WatchFiles {
    private static final Logger LOG = LoggerFactory.getLogger(WatchFiles.class);
    private static final JsonMapper JSON = JsonMapper.builder().visibility(PropertyAccessor.FIELD, Visibility.ANY)
            .build();

    private final Path directory;

    WatchFiles(Path directory) {
        this.directory = directory;
    }

    VersionWatch read(ModelName model, VersionId version) {
        Path file = file(model, version);
        try {
            return Files.exists(file) ? JSON.readValue(file.toFile(), VersionWatch.class) : new VersionWatch();
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so the watch of {} {} learns its past anew: {}", file, model, version,
                    e.getMessage());
            return new VersionWatch();
        }
    }

    void write(ModelName model, VersionId version, WatchedVersion watched) {
        try {
            DurableFiles.replace(file(model, version), JSON.writeValueAsBytes(watched.with(JSON::valueToTree)));
        } catch (IOException e) {
            LOG.warn("the watch of {} {} cannot be stored, so a restart would set it back: {}", model, version,
                    e.toString());
        }
    }

    void delete(ModelName model, VersionId version) {
        try {
            Files.deleteIfExists(file(model, version));
        } catch (IOException e) {
            LOG.warn("the watch of {} {} cannot be deleted: {}", model, version, e.toString());
        }
    }

    /** Names may be long, and may differ in letter case alone. */
    private Path file(ModelName model, VersionId version) {
        return directory.resolve(Sha256.of(model + "/" + version).value() + ".json");
    }
}
