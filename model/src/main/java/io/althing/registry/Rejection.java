package io.althing.registry;

import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/** Why a command was refused: a value, not an exception. Each says what to do about it. */
public sealed interface Rejection {
    /** What to tell a person. */
    String detail();

    record NotFound(String noun, String id, String detail) implements Rejection {}

    record AlreadyExists(String noun, String id, String detail) implements Rejection {}

    /** Somebody else changed it first. */
    record StaleRevision(String noun, String id, long expected, long actual, String detail) implements Rejection {}

    /** The command needs the revision the caller saw. */
    record RevisionRequired(String noun, String id, String detail) implements Rejection {}

    record NotPermitted(String actor, String act, String detail) implements Rejection {}

    record BadSignature(Region region, String detail) implements Rejection {}

    /** @param flaw what is wrong, if it is more than the value's form */
    record InvalidField(String field, String value, String detail, Optional<Flaw> flaw) implements Rejection {
        public InvalidField(String field, String value, String detail) {
            this(field, value, detail, Optional.empty());
        }
    }

    enum Flaw {
        /** The value names a model, a version or a region that does not exist. */
        UNKNOWN_NAME,
        /** The value cannot be stored, so the refusal does not repeat it. */
        UNREPEATED
    }

    /** Well-formed, permitted, but not now. {@code rule} is a stable word for programs. */
    record NotNow(String rule, String detail, Optional<Unmoved> unmoved) implements Rejection {
        public NotNow(String rule, String detail) {
            this(rule, detail, Optional.empty());
        }
    }

    /**
     * Why a rollback moves nobody, for callers that offer buttons in place of the commands that the detail advises.
     *
     * @param facts the detail without its advice
     * @param stop the regions in which only a stop is left, with an empty list for all; absent if the caller has to name a version
     * @param unquarantined the version that has left already, and can still be quarantined
     */
    record Unmoved(String facts, Optional<List<Region>> stop, Optional<VersionId> unquarantined) {}

    /** The same request id was used for another request. */
    record RequestIdReused(String requestId, String detail) implements Rejection {}
}
