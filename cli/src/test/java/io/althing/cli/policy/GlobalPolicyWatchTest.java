package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.FakeRegion;
import io.althing.cli.PolicyWatchSetUp;
import io.althing.client.ApiClient;
import io.althing.local.GlobalPolicyProposal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GlobalPolicyWatchTest extends PolicyWatchSetUp {
    @Test
    void a_first_start_that_was_cut_off_after_it_proposed_the_global_policy_goes_on() {
        us.answer("PUT /v1/policies/global", 409, "{\"title\":\"Not now\",\"rule\":\"unchanged\"}");
        var endpoints = FakeRegion.endpoints(us);
        GlobalPolicyProposal.ensure(ApiClient.of(endpoints, Optional.of("secret")),
                Path.of("../deploy/policies", "global.yaml"));
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(1);
    }

    @Test
    void the_global_policy_is_proposed_once_whole_and_again_when_it_changes() throws IOException {
        String text = Files.readString(Path.of("../deploy/policies", "global.yaml"));
        int cut = text.indexOf("  bakeTime");
        PolicyWatch watch = watch();
        Path file = Files.writeString(dir.resolve("global.yaml"), text.substring(0, cut));
        look(watch, 1);
        Files.writeString(file, text.substring(cut), StandardOpenOption.APPEND);
        look(watch, 1);
        assertThat(sent("PUT /v1/policies/global")).as("half a file is no policy").isZero();
        look(watch, 5);
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(1);
        Files.writeString(file, text.replace("bakeTime: 1s", "bakeTime: 2s"));
        look(watch, 5);
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(2);
        assertThat(said).filteredOn(line -> line.startsWith(file + ": proposed")).hasSize(2);
    }

    @Test
    void a_global_policy_that_a_revert_brings_back_is_proposed_again() throws IOException {
        String text = Files.readString(Path.of("../deploy/policies", "global.yaml"));
        PolicyWatch watch = watch();
        Path usual = Files.writeString(dir.resolve("global.yaml"), text);
        look(watch, 3);
        Files.delete(usual);
        Path peak = Files.writeString(dir.resolve("peak.yaml"), text.replace("bakeTime: 1s", "bakeTime: 48h"));
        look(watch, 3);
        Files.delete(peak);
        Files.writeString(usual, text);
        look(watch, 5);
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(3);
        assertThat(said).last().asString().startsWith(usual + ": proposed");
    }

    @Test
    void of_two_different_global_policies_none_is_proposed_until_one_is_removed() throws IOException {
        String text = Files
                .readString(Files.copy(Path.of("../deploy/policies", "global.yaml"), dir.resolve("global.yaml")));
        Path old = Files.writeString(dir.resolve("global_old.yaml"), text.replace("bakeTime: 1s", "bakeTime: 2s"));
        PolicyWatch watch = watch();
        look(watch, 5);
        assertThat(said).hasSize(2).allMatch(line -> line.contains("is a different GlobalPolicy"));
        Files.delete(old);
        look(watch, 35);
        assertThat(sent("PUT /v1/policies/global")).isEqualTo(1);
    }
}
