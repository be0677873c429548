package io.althing.console.action;

import io.althing.registry.values.VersionId;
import java.util.Optional;

/**
 * What a rollback or a stop would do now.
 *
 * @param words sentences for the end of its dialog, each after a space
 * @param quarantines whether it quarantines a version besides the one that a rollback in all regions does anyway
 * @param keeps whether a region keeps the version for want of another
 * @param unquarantined the version that a refused rollback without a name means, if only its quarantine is left to do
 */
public record Effect(String words, boolean refused, boolean quarantines, boolean keeps,
        Optional<VersionId> unquarantined) {
    static final String REFUSED = " As of now, this would be refused: ";

    static Effect of(String words) {
        return new Effect(words, false, false, false, Optional.empty());
    }

    static Effect refused(String why) {
        return new Effect(REFUSED + why, true, false, false, Optional.empty());
    }

    Effect and(String more) {
        return new Effect(words + more, refused, quarantines, keeps, unquarantined);
    }
}
