package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.replica.Admission;
import io.althing.resource.Reply;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstPoliciesTest {
    private static final String REQUEST = "{\"model\": \"digits\", \"version\": \"v1\"}";

    @Test
    void a_first_version_waits_for_the_first_policies_and_then_for_their_approvals(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data,
                store -> new Admission(store,
                        new Admission.Conditions(Optional::empty, Optional::empty)),
                Settings.on("127.0.0.1", 0))) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.register(region, Town.V1);

            Reply refused = region.as(Town.OPERATOR).post("/v1/rollouts", REQUEST);
            assertThat(refused.json().getString("rule")).isEqualTo("no-policy");
            assertThat(refused.json().getString("detail")).contains("althing policy propose global.yaml");

            Moves.agreeOnPoliciesThatAskForApproval(region);
            assertThat(region.as(Town.OPERATOR).post("/v1/rollouts", REQUEST).json().getString("state"))
                    .isEqualTo("awaiting-approval");
        }
    }
}
