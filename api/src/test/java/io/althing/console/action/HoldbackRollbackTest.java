package io.althing.console.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HoldbackRollbackTest {
    private final Town town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000)),
            global -> global);

    private String dialog(VersionId version) {
        return new Preview(town.state(), Town.OPERATOR).rollback(Town.DIGITS, Optional.of(version), List.of(Town.AP))
                .words();
    }

    @Test
    void the_dialog_says_that_the_monitoring_ends_in_favour_of_the_new_version() {
        town.live(Town.V2);

        assertThat(dialog(Town.V1)).containsOnlyOnce("the monitoring of v2 ends early").contains("In ap-south");
        assertThat(dialog(Town.V2)).doesNotContain("ends early");
    }
}
