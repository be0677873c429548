package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.VersionId;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AbsentHolderTest {
    private static final String MEMBERS = "/v1/cluster/members/node-";

    @Test
    void a_copy_in_an_absent_region_does_not_stand_in_for_the_last_one(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data, AbsentHolderTest::withAllSeeds, Settings.on("127.0.0.1", 0))) {
            var version = new VersionId("v");
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            region.propose(Town.OPERATOR, Town.version(version));
            Stream.of(Town.US, Town.AP).forEach(holder -> region.propose(Town.node(holder),
                    new Command.ConfirmArtifacts(Town.DIGITS, version, holder)));
            Stream.of(Town.OPERATOR, Town.ADMIN)
                    .forEach(person -> region.propose(person, new Command.DeclareRegionAbsent(Town.AP, "flooded")));

            assertThat(region.as(Town.ADMIN).delete(MEMBERS + Town.US).body()).contains("last-holder", "digits v");
            assertThat(region.as(Town.ADMIN).delete(MEMBERS + Town.AP).status()).isEqualTo(200);
        }
    }

    private static RegistryStore withAllSeeds(RegistryStore store) {
        var seen = new FaultyStore(store);
        seen.members(Town.genesis().seeds().stream()
                .map(seed -> new StoreStatus.MemberStatus(seed.node(), seed.peer(), true))
                .toArray(StoreStatus.MemberStatus[]::new));
        return seen;
    }
}
