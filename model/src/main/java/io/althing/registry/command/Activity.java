package io.althing.registry.command;

import io.althing.registry.values.MaxSize;
import io.althing.registry.values.ModelName;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that happened at one node without changing the registry, once or several times.
 *
 * @param caller who asked for it, if the node knows them
 * @param what in words; equal occurrences are joined
 * @param first by the node's clock, as is {@code last}
 */
public record Activity(Kind kind, Optional<String> caller, Optional<ModelName> model,
        @MaxSize(300) String what, long count, Instant first, Instant last) {
    /** Each has an event of its name. */
    public enum Kind {
        ATTEMPTS_REFUSED, ARTIFACT_UPLOADED, ARTIFACT_DELETED, LEADER_ELECTED, SNAPSHOT_TAKEN, STATE_EXPORTED, ENTRIES_ARCHIVED, SPLIT_REPAIRED
    }

    /** This and later occurrences. */
    public Activity and(Activity later) {
        return new Activity(kind, caller, model, what, count + later.count, first, later.last);
    }

    public Event.OfNode event() {
        return switch (kind) {
            case ATTEMPTS_REFUSED -> new Event.AttemptsRefused(this);
            case ARTIFACT_UPLOADED -> new Event.ArtifactUploaded(this);
            case ARTIFACT_DELETED -> new Event.ArtifactDeleted(this);
            case LEADER_ELECTED -> new Event.LeaderElected(this);
            case SNAPSHOT_TAKEN -> new Event.SnapshotTaken(this);
            case STATE_EXPORTED -> new Event.StateExported(this);
            case ENTRIES_ARCHIVED -> new Event.EntriesArchived(this);
            case SPLIT_REPAIRED -> new Event.SplitRepaired(this);
        };
    }

    /** For people. */
    public String words() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": " + what
                + model.map(name -> ", model " + name).orElse("")
                + caller.map(name -> ", asked by " + name).orElse("") + (count > 1 ? ", " + count + " times" : "");
    }
}
