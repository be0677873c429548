package io.althing.console.action;

import io.althing.registry.Rejection;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/**
 * What a rollback or a stop would do now.
 *
 * @param words sentences for the end of its dialog, each after a space
 * @param quarantines whether it quarantines a version besides the one that a rollback in all regions does anyway
 * @param keeps whether a region keeps the version because it has no other
 * @param move of a rollback that would be accepted
 * @param unmoved of a rollback that would be refused, if other buttons can help
 */
public record Effect(String words, boolean refused, boolean quarantines, boolean keeps, Optional<Move> move,
        Optional<Rejection.Unmoved> unmoved) {
    private static final String REFUSED = " As of now, this would be refused: ";

    /** @param goals the stable versions of the regions whose targets change */
    record Move(VersionId version, List<VersionId> goals) {}

    static Effect of(String words) {
        return new Effect(words, false, false, false, Optional.empty(), Optional.empty());
    }

    static Effect refused(String why, Optional<Rejection.Unmoved> unmoved) {
        return new Effect(REFUSED + why, true, false, false, Optional.empty(), unmoved);
    }

    Effect and(String more) {
        return new Effect(words + more, refused, quarantines, keeps, move, unmoved);
    }

    /** The version that a refused rollback without a name means, if only its quarantine is left to do. */
    Optional<VersionId> unquarantined() {
        return unmoved.flatMap(Rejection.Unmoved::unquarantined);
    }

    /** The regions in which only a stop is left, with an empty list for all. */
    Optional<List<Region>> stop() {
        return unmoved.flatMap(Rejection.Unmoved::stop);
    }
}
