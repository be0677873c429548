package io.althing.artifacts;

import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.Optional;

/** What an event tells of that a node may have to fetch or confirm. */
sealed interface Mention {
    record OfVersion(ModelName model, VersionId version) implements Mention {}

    /** All versions of a renamed model. */
    record OfModel(ModelName model) implements Mention {}

    record OfFile(String path, Sha256 digest) implements Mention {}

    static Optional<Mention> in(Event event, Region region) {
        return switch (event) {
            case Event.VersionRegistered e when !e.artifacts().isEmpty() -> version(e.model(), e.version());
            case Event.AliasMoved e -> version(e.model(), e.version());
            case Event.StageDeclared e -> version(e.model(), e.version());
            // a node reports a loss for its whole region; until another one that has the files corrects that, nothing guards its copy
            case Event.ArtifactsForgotten e when e.region().equals(region) -> version(e.model(), e.version());
            case Event.VersionRenamed e -> version(e.model(), e.to());
            case Event.ModelRenamed e -> Optional.of(new OfModel(e.to()));
            case Event.FileStored e -> Optional.of(new OfFile(e.path(), e.digest()));
            default -> Optional.empty();
        };
    }

    private static Optional<Mention> version(ModelName model, VersionId version) {
        return Optional.of(new OfVersion(model, version));
    }
}
