package io.althing.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.Outbox;
import io.althing.policy.PolicyFile;
import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a region's monitoring ends. The version before is kept for an hour. */
class MonitoringPlanTest {
    private static final Region AP = new Region("ap-south");
    private static final ModelName DIGITS = new ModelName("digits");
    private static final VersionId V1 = new VersionId("v1");
    private static final VersionId V2 = new VersionId("v2");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final AgentTime NOW = new AgentTime(Duration.ofDays(1).toNanos(),
            Instant.parse("2026-01-01T12:00:00Z"));
    private static final Instant NEXT_YEAR = NOW.wall().plus(Duration.ofDays(365));
    private static final long INDEX = 20;

    private RegionPolicy policy;

    @BeforeEach
    void policy(@TempDir Path directory) throws IOException {
        policy = ((PolicyFile.Result.ForRegion) PolicyFile
                .read(Files.writeString(directory.resolve("ap-south.yaml"), """
                        apiVersion: althing.io/v1
                        kind: RegionPolicy
                        metadata: {region: ap-south}
                        spec: {strategy: {blueGreen: {keep: 1h}}}
                        """))).policy();
    }

    @Test
    void a_clock_that_was_ahead_at_the_confirmation_does_not_prolong_it() {
        assertThat(ends(NEXT_YEAR, INDEX, Duration.ofMinutes(59))).isFalse();
        assertThat(ends(NEXT_YEAR, INDEX, Duration.ofMinutes(60))).isTrue();
    }

    @Test
    void a_clock_that_was_behind_at_the_confirmation_does_not_shorten_it() {
        assertThat(ends(Instant.EPOCH, INDEX, Duration.ofMinutes(59))).isFalse();
        assertThat(ends(Instant.EPOCH, INDEX, Duration.ofMinutes(60))).isTrue();
    }

    @Test
    void a_restart_does_not_prolong_it() {
        Instant restarted = NOW.wall().minus(Duration.ofMinutes(1));
        assertThat(ends(NOW.wall().minus(Duration.ofHours(1)), restarted, INDEX, Duration.ofMinutes(1))).isTrue();
    }

    @Test
    void the_time_under_an_earlier_target_does_not_count() {
        assertThat(ends(NOW.wall(), INDEX - 1, Duration.ofHours(2))).isFalse();
    }

    @Test
    void a_promotion_that_a_healing_partition_brings_takes_the_version_from_nobody() {
        assertThat(afterAnHourAlone(V2, RegionRollout.Phase.PROMOTED)).noneMatch(
                action -> action instanceof AgentAction.LocalRollback || action instanceof AgentAction.ApplyTarget);
    }

    @Test
    void a_rollback_that_it_brings_is_followed_at_once_and_not_blamed_on_the_partition() {
        assertThat(afterAnHourAlone(V1, RegionRollout.Phase.ROLLED_BACK))
                .noneMatch(AgentAction.LocalRollback.class::isInstance)
                .contains(new AgentAction.ApplyTarget(
                        new RouteTarget(DIGITS, INDEX + 1, Optional.of(V1), Optional.empty())));
    }

    private List<AgentAction> afterAnHourAlone(VersionId stable, RegionRollout.Phase phase) {
        var target = new ServingTarget(DIGITS, AP, Optional.of(stable), Optional.empty(), INDEX + 1, Optional.empty(),
                Optional.empty());
        var contact = new LocalState.Contact(NOW.nanos() - Duration.ofHours(1).toNanos(), false, 0);
        return AgentPlan.plan(view(target, phase), local(contact, NOW.wall(), INDEX, Duration.ofHours(1)), NOW)
                .actions();
    }

    private boolean ends(Instant confirmed, long servedIndex, Duration served) {
        return ends(confirmed, servedIndex == INDEX ? confirmed : confirmed.minus(served), servedIndex, served);
    }

    private boolean ends(Instant confirmed, Instant placed, long servedIndex, Duration served) {
        var target = new ServingTarget(DIGITS, AP, Optional.of(V1),
                Optional.of(new CanaryShare(ROLLOUT, V2, 10_000, "salt")), INDEX,
                Optional.of(new ServingTarget.Actual(INDEX, Optional.of(V1), Optional.of(V2), 10_000, confirmed)),
                Optional.empty());
        LocalState local = local(new LocalState.Contact(NOW.nanos(), true, 0), placed, servedIndex, served);
        return AgentPlan.plan(view(target, RegionRollout.Phase.MONITORING), local, NOW).actions().stream().anyMatch(
                action -> action instanceof AgentAction.Tell tell
                        && tell.command() instanceof Command.ReportStepPassed);
    }

    private static LocalState local(LocalState.Contact contact, Instant placed, long servedIndex, Duration served) {
        long since = NOW.nanos() - served.toNanos();
        var actual = new ActualWeights(DIGITS, servedIndex, Optional.of(V1),
                Optional.of(new CanaryShare(ROLLOUT, V2, 10_000, "salt")), Optional.empty());
        var analysis = new AnalysisState(DIGITS, ROLLOUT, 0, 10_000, since, RegionEvidence.none(),
                AnalysisState.AnalysisResult.CONTINUE, "", 500, 0);
        return new LocalState(AP, Optional.empty(), contact,
                Map.of(DIGITS, new LocalState.Placed(actual, new AgentTime(since, placed))),
                Set.of(new LocalState.Hosted(DIGITS, V1), new LocalState.Hosted(DIGITS, V2)), Map.of(),
                Map.of(ROLLOUT, analysis), Outbox.empty(), Map.of(), Map.of(),
                new LocalState.Asked(Set.of(), Set.of()));
    }

    private RegionView view(ServingTarget target, RegionRollout.Phase phase) {
        var rollout = new Rollout(ROLLOUT, DIGITS, V2, Rollout.Kind.CANARY, 1, List.of(AP), "salt",
                Rollout.State.MONITORING, "olga", List.of("olga"), "", List.of(), Optional.empty(), Optional.empty(),
                new Cause.Text(""),
                Instant.EPOCH, Optional.empty(), INDEX);
        RegionRollout part = new RegionRollout(ROLLOUT, AP, phase, Optional.of(V1), 0, 10_000, 0, -1, -1, -2,
                Optional.empty(), false, 0, 0, false, List.of(), false, false, RegionRollout.Recovery.NONE,
                new Cause.Waiting(), INDEX);
        return new RegionView(AP, "town", INDEX, 0, 1, List.of(target),
                List.of(new RegionView.Part(rollout, part, policy)), List.of(), Optional.empty(), List.of(),
                Optional.empty(), Policies.builtInGlobal(List.of(AP)), new TreeMap<>());
    }
}
