package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A rollback is refused for want of a version, and the person types the command that the refusal gives. */
class RollbackAdviceStoryTest {
    private static final VersionId V4 = new VersionId("v4");

    private Town town = Town.serving();

    @Test
    void a_choice_between_two_versions_stays_with_the_regions_and_the_way_back_that_were_asked_for() {
        olderVersionComesLast();

        assertThat(refusal(V1, AP, US)).endsWith("althing rollback digits v4 --regions ap-south,us-east --to v1"
                + " --reason TEXT, or althing rollback digits v2 --regions ap-south,us-east --to v1 --reason TEXT");
    }

    @Test
    void no_version_is_advised_as_its_own_way_back() {
        olderVersionComesLast();

        assertThat(refusal(V4, AP)).endsWith("althing rollback digits v4 --regions ap-south --reason TEXT,"
                + " or althing rollback digits v2 --regions ap-south --to v4 --reason TEXT");
    }

    @Test
    void a_repeated_rollback_in_one_region_advises_none_for_all() {
        assertThat(repeatedInEurope()).endsWith("althing rollback digits VERSION --regions eu-west --reason TEXT");
    }

    @Test
    void a_region_that_the_newest_version_has_not_reached_keeps_the_way_back_that_was_asked_for() {
        town.live(V2);
        town.advance(town.rollout(V3), AP);

        assertThat(refusal(V1, EU)).endsWith("althing rollback digits VERSION --regions eu-west --to v1 --reason TEXT");
    }

    private String repeatedInEurope() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.empty(), EU));
        return town.refused(OPERATOR, town.rollback(Optional.empty(), EU)).detail();
    }

    private void olderVersionComesLast() {
        town.at(Town.NOON);
        town.does(OPERATOR, Town.version(V4));
        List.of(AP, EU).forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(DIGITS, V4, r)));
        town.live(V4);
        town.advance(town.rollout(V2), AP);
        town.confirmAll();
    }

    private String refusal(VersionId to, Region... regions) {
        return town.refused(OPERATOR,
                new Command.RollbackModel(DIGITS, Optional.empty(), Optional.of(to), List.of(regions), "harm"))
                .detail();
    }
}
