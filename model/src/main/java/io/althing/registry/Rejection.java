package io.althing.registry;

import io.althing.registry.refusal.Refusal;
import io.althing.registry.values.Region;
import io.althing.registry.values.Told;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * Why a command was refused: a value, not an exception. The record says how programs take it, and its {@link Cause.Refused} what happened. One that an
 * earlier release remembered has a {@link Cause.Text}.
 */
public sealed interface Rejection {
    Cause why();

    /** What to tell a person; not for the rules. */
    default String detail() {
        return Sentences.of(why());
    }

    default boolean is(Refusal kind) {
        return why().main() instanceof Cause.Refused refused && refused.kind().equals(kind.name());
    }

    record NotFound(String noun, String id, @Told("detail") Cause why) implements Rejection {}

    record AlreadyExists(String noun, String id, @Told("detail") Cause why) implements Rejection {}

    /** Somebody else changed it first. */
    record StaleRevision(String noun, String id, long expected, long actual, @Told("detail") Cause why)
            implements
                Rejection {}

    /** The command needs the revision the caller saw. */
    record RevisionRequired(String noun, String id, @Told("detail") Cause why) implements Rejection {}

    record NotPermitted(String actor, String act, @Told("detail") Cause why) implements Rejection {}

    record BadSignature(Region region, @Told("detail") Cause why) implements Rejection {}

    /** @param flaw what is wrong, if it is more than the value's form */
    record InvalidField(String field, String value, @Told("detail") Cause why, Optional<Flaw> flaw)
            implements
                Rejection {
        public InvalidField(String field, String value, Cause why) {
            this(field, value, why, Optional.empty());
        }
    }

    enum Flaw {
        /** The value names a model, a version or a region that does not exist. */
        UNKNOWN_NAME,
        /** The value cannot be stored, so the refusal does not repeat it. */
        UNREPEATED
    }

    /** Well-formed, permitted, but not now. {@code rule} is a stable word for programs. */
    record NotNow(String rule, @Told("detail") Cause why, Optional<Unmoved> unmoved) implements Rejection {
        public NotNow(String rule, Cause why) {
            this(rule, why, Optional.empty());
        }
    }

    /**
     * Why a rollback moves nobody, for callers that offer buttons in place of the commands that the detail advises.
     *
     * @param cause the refusal without its advice
     * @param stop the regions in which only a stop is left, with an empty list for all; absent if the caller has to name a version
     * @param unquarantined the version that has left already, and can still be quarantined
     */
    record Unmoved(@Told("facts") Cause cause, Optional<List<Region>> stop, Optional<VersionId> unquarantined) {
        public String facts() {
            return Sentences.of(cause);
        }
    }

    /** The same request id was used for another request. */
    record RequestIdReused(String requestId, @Told("detail") Cause why) implements Rejection {}
}
