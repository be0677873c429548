package io.althing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.RecordJson;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NarrationTest {
    private static final RolloutId ROLLOUT = new RolloutId("01JBBBBBBBBBBBBBBBBBBBBBBB");
    private static final Region US = new Region("us-east");

    private static Optional<String> said(String type, Event event) throws IOException {
        var json = JsonNodes.object();
        json.set("data", JsonNodes.mapper().readTree(new RecordJson().write(Event.class, event)));
        return Narration.of(new EventStream.Occurred("1.0", type, json));
    }

    private static Optional<String> said(String data) throws IOException {
        var json = JsonNodes.object();
        json.set("data", JsonNodes.mapper().readTree(data.replace('\'', '"')));
        return Narration.of(new EventStream.Occurred("1.0", json.path("data").path("type").asText(), json));
    }

    private static Event advanced(int weight, Phase phase) {
        return new Event.RegionAdvanced(ROLLOUT, US, 0, weight, 0, phase);
    }

    @Test
    void a_region_that_takes_a_step_says_what_users_get() throws Exception {
        assertThat(said("region-advanced", advanced(500, Phase.CANARY))).contains("us-east: canary at 5 %");
        assertThat(said("region-advanced", advanced(9_800, Phase.MONITORING)))
                .contains("us-east: monitored at 98 %");
        assertThat(said("region-advanced", advanced(10_000, Phase.PROMOTED))).contains("us-east promoted");
    }

    @Test
    void of_a_version_that_gets_copies_it_is_said_that_users_get_none_of_its_answers() throws Exception {
        var share = new CanaryShare(ROLLOUT, new VersionId("v2"), 5_000, "salt", true);
        Event target = new Event.TargetChanged(new ModelName("digits"), US, Optional.of(new VersionId("v1")),
                Optional.of(share), new Cause.Text("step 0"));
        assertThat(said("target-changed", target))
                .contains("us-east: v2 gets copies of 50 % of the requests; users get none of its answers");
    }

    @Test
    void a_version_that_leaves_in_steps_is_not_said_to_be_gone() throws Exception {
        assertThat(said("region-rolled-back",
                new Event.RegionRolledBack(ROLLOUT, US, true, true, 1, new Cause.Text("slow"))))
                .contains("us-east rolls back, in steps if its policy has a gradual rollback: slow");
        assertThat(said("region-rolled-back",
                new Event.RegionRolledBack(ROLLOUT, US, true, false, 1, new Cause.Text("slow"))))
                .contains("us-east rolled back: slow");
    }

    @Test
    void a_watch_that_the_next_rollout_ends_says_nothing_of_the_users() throws Exception {
        assertThat(said("region-recovery",
                new Event.RegionRecovery(ROLLOUT, US, false, new Cause.Text("began"), Optional.empty())))
                .contains("us-east: not known whether users recovered");
        assertThat(said("region-recovery",
                new Event.RegionRecovery(ROLLOUT, US, false, new Cause.Text("errors"),
                        Optional.of(new Signature("signed")))))
                .contains("us-east: users did not recover");
    }

    @Test
    void an_event_of_a_newer_build_is_told_as_far_as_it_is_understood() throws Exception {
        assertThat(said("{'type': 'region-drained', 'region': 'us-east', 'why': 'maintenance', 'steps': [1]}"))
                .contains("region drained, region: us-east, why: maintenance");
        String moved = "{'type': 'rollout-moved', 'rollout': '" + ROLLOUT + "', 'state': '%s', 'why': '', 'cost': 5}";
        assertThat(said(moved.formatted("frozen"))).contains("rollout moved, state: frozen");
        assertThat(said(moved.formatted("paused"))).contains("rollout paused");
    }
}
