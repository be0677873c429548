package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The holders of a version's files are counted again when a region goes or comes back. */
class ReadyVersionsTest {
    private final Town town = Town.serving();

    private VersionId heldByTwo(String name) {
        var version = new VersionId(name);
        town.does(Town.OPERATOR, Town.version(version));
        List.of(Town.AP, Town.EU)
                .forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(Town.DIGITS, version, r)));
        assertThat(town.stored(version).ready()).isFalse();
        return version;
    }

    @Test
    void files_that_a_region_verified_while_it_was_absent_count_when_it_returns() {
        town.absent(Town.AP);
        VersionId version = heldByTwo("v4");
        town.does(Town.ADMIN, new Command.ReturnRegion(Town.AP, ""));
        assertThat(town.stored(version).ready()).isTrue();
    }

    @Test
    void the_newest_becomes_ready_if_an_absence_gives_more_a_majority_than_an_entry_names() {
        var fourth = new Region("sa-east");
        town.does(Town.ADMIN, new Command.AddRegion(fourth, "key of sa-east", ""));
        town.does(Town.agent(fourth), new Command.SendHeartbeat(fourth));
        for (int i = 0; i < 100; i++) {
            heldByTwo("old" + i);
        }
        town.at(Town.NOON);
        VersionId newest = heldByTwo("v4");
        town.absent(fourth);
        assertThat(town.stored(newest).ready()).isTrue();
    }
}
