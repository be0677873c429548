package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** After an emergency rollback or an abort nobody gets the version, or somebody is told who still does and why. */
class EmergencyStoryTest extends EmergencySetUp {
    private Command.RollbackModel to(VersionId version, VersionId goal) {
        return new Command.RollbackModel(Town.DIGITS, Optional.of(version), Optional.of(goal), List.of(), "harm");
    }

    @Test
    void nobody_is_sent_to_a_version_whose_files_are_gone() {
        Town.REGIONS.forEach(r -> town.agrees(Papers.regionPolicy(r).with(new RegionPolicy.Retention(1, 0))));
        town.live(Town.V2);
        town.live(Town.V3);
        var fourth = new VersionId("v4");
        town.does(Town.OPERATOR, Town.version(fourth));
        List.of(Town.AP, Town.EU)
                .forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(Town.DIGITS, fourth, r)));
        town.live(fourth);
        town.at(Town.NOON);
        for (Region region : List.of(Town.AP, Town.EU)) {
            town.does(Town.node(region), new Command.ForgetArtifacts(Town.DIGITS, Town.V1, region));
        }
        assertCause(town.refused(Town.OPERATOR, to(fourth, Town.V1))).has(RollbackRefusal.GOAL_NOT_READY);
        takesBack(town, fourth);
        serves(Town.V3, Town.AP, Town.EU, Town.US);
    }

    @Test
    void who_cannot_go_back_at_all_is_named_to_whoever_asks_again() {
        town.live(Town.V2);
        takesBack(town, Town.V2);
        town.confirm(Town.EU);
        town.confirm(Town.US);
        cannotServe(town, Town.AP, Town.V1);
        assertThat(town.target(Town.AP).lingering()).containsExactly(Town.V2);
        assertCause(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V2)))).has(RollbackRefusal.NOT_CONFIRMED)
                .has(RollbackRefusal.UNABLE_REGION, "ap-south", "v1", "the file is damaged")
                .has(RollbackRefusal.STOP_COMMAND, "digits").has(RollbackRefusal.REGIONS_OPTION, "ap-south");
    }

    @Test
    void a_region_without_another_version_keeps_its_own_and_the_others_go_back() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.EU), "a law"));
        town.confirmAll();
        town.live(Town.V2);
        takesBack(town, Town.V2);
        assertThat(town.last()).filteredOn(Event.ModelRolledBack.class::isInstance).singleElement()
                .isInstanceOfSatisfying(Event.ModelRolledBack.class,
                        back -> assertThat(back.regions()).containsExactly(Town.AP, Town.US));
        serves(Town.V1, Town.AP, Town.US);
        serves(Town.V2, Town.EU);
        assertCause(town.refused(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU)))
                .has(RollbackRefusal.NO_OTHER_VERSION_IN, "eu-west").has(RollbackRefusal.STOP_COMMAND, "digits")
                .has(RollbackRefusal.REGIONS_OPTION, "eu-west");
    }

}
