package io.althing.local;

import io.althing.node.config.NodeConfig;
import io.althing.node.config.TrackingConfig;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What people may add to a local cluster's {@code node.json}, which each start writes anew. */
record MlflowSettings(Optional<TrackingConfig> tracking, List<String> sources) {
    static MlflowSettings in(Path file) throws IOException {
        if (!Files.exists(file)) {
            return new MlflowSettings(Optional.empty(), List.of());
        }
        try {
            NodeConfig.Api api = NodeConfig.read(file).api();
            return new MlflowSettings(api.mlflowTracking(), api.mlflowSources());
        } catch (ConfigException e) {
            throw new IOException(e.getMessage() + "; mend the file, or delete it", e);
        }
    }
}
