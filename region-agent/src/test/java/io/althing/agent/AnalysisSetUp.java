package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.canary.CheckCounts;
import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionPolicy;
import io.althing.registry.RolloutId;
import io.althing.telemetry.ArmWindow;
import io.althing.telemetry.ArmWindows;
import io.althing.telemetry.LabelCounts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

abstract class AnalysisSetUp {
    static final RegionPolicy POLICY = ((PolicyFile.Result.ForRegion) PolicyFile
            .read(Path.of("src", "test", "resources", "policies", "ap-south.yaml"))).policy();
    static final RolloutAnalysis.Subject SUBJECT = new RolloutAnalysis.Subject(new ModelName("digits"),
            new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA"), new Region("ap-south"), POLICY);

    final RecordJson json = new RecordJson();

    static AgentTime at(long millis) {
        return new AgentTime(Duration.ofMillis(millis).toNanos(), Instant.EPOCH.plusMillis(millis));
    }

    static ArmWindow arm(long n, long correct) {
        return new ArmWindow(n, 0, List.of(), new LabelCounts(n, n, correct));
    }

    static final ArmWindows WELL = new ArmWindows(arm(180, 171), arm(20, 19));
    static final ArmWindows HARM = new ArmWindows(arm(150, 143), arm(50, 30));

    List<CheckCounts> checks(RolloutAnalysis analysis) {
        return analysis.memory().checks();
    }
}
