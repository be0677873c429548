package io.althing.store;

import io.althing.registry.Town;
import io.althing.registry.TownSegment;
import io.althing.registry.command.CatalogCommand;
import java.util.Optional;

/** A segment gets a copy of a version, loses it by the main model's rollback, and is deleted. */
final class SegmentStory {
    private SegmentStory() {}

    static Town told() {
        Town town = Town.serving(0);
        town.live(Town.V2);
        TownSegment.created(town, "pro").live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.does(Town.OPERATOR, new CatalogCommand.DeleteSegment(Town.DIGITS, "pro"));
        return town;
    }
}
