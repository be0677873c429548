package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.Optional;

abstract class EmergencySetUp {
    final Town town = Town.serving();

    void serves(VersionId version, Region... regions) {
        for (Region region : regions) {
            assertThat(town.target(region).stable()).as(region.value()).contains(version);
            assertThat(town.target(region).canary()).as(region.value()).isEmpty();
        }
    }

    static void takesBack(Town town, VersionId version, Region... regions) {
        town.does(Town.OPERATOR, town.rollback(Optional.of(version), regions));
    }

    static void cannotServe(Town town, Region region, VersionId version) {
        town.cannotServe(region, version, "the file is damaged");
    }

    static void abort(Town town, RolloutId id) {
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "wrong prices"));
    }
}
