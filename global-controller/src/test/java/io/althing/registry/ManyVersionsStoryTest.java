package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.VersionId;
import org.junit.jupiter.api.Test;

class ManyVersionsStoryTest {
    @Test
    void the_removal_of_a_last_node_rewrites_ten_thousand_versions_and_first_those_that_are_not_ready() {
        Town town = Town.withModel();
        for (int i = 0; i < 9_998; i++) {
            var version = new VersionId("w" + i);
            town.does(Town.OPERATOR, Town.version(version));
            town.does(Town.node(Town.AP), new Command.ConfirmArtifacts(Town.DIGITS, version, Town.AP));
        }

        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-" + Town.AP), Town.AP, "127.0.0.1:10",
                Command.MembershipChange.REMOVED, "its disk is lost"));

        assertThat(TableScan.of(town.state(), Table.VERSIONS, "").filter(v -> v.verifiedIn().contains(Town.AP)))
                .extracting(ModelVersion::version).containsExactly(Town.V3);
    }
}
