package io.althing.chaos.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.policy.PolicyFile;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StrategyPoliciesTest {
    @Test
    void agents_accept_the_files(@TempDir Path directory) throws IOException {
        StrategyPolicies.write(directory, Stage.REGIONS);
        assertThat(PolicyFile.read(directory.resolve("global.yaml"))).isInstanceOf(PolicyFile.Result.ForAll.class);
        for (Region region : Stage.REGIONS) {
            assertThat(PolicyFile.read(directory.resolve(region + ".yaml")))
                    .isInstanceOf(PolicyFile.Result.ForRegion.class);
        }
    }
}
