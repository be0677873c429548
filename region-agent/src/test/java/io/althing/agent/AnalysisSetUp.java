package io.althing.agent;

import io.althing.agent.analysis.RolloutAnalysis;
import io.althing.agent.plan.AgentTime;
import io.althing.canary.CheckCounts;
import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

public abstract class AnalysisSetUp {
    public static final RegionPolicy POLICY = ((PolicyFile.Result.ForRegion) PolicyFile
            .read(Path.of("src", "test", "resources", "policies", "ap-south.yaml"))).policy();
    public static final RolloutAnalysis.Subject SUBJECT = new RolloutAnalysis.Subject(new ModelName("digits"),
            new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA"), new Region("ap-south"), POLICY);

    public final RecordJson json = new RecordJson();

    public static AgentTime at(long millis) {
        return new AgentTime(Duration.ofMillis(millis).toNanos(), Instant.EPOCH.plusMillis(millis));
    }

    public static ArmWindow arm(long n, long correct) {
        return new ArmWindow(n, 0, List.of(), new LabelCounts(n, n, correct));
    }

    public static final ArmWindows WELL = new ArmWindows(arm(180, 171), arm(20, 19));
    public static final ArmWindows HARM = new ArmWindows(arm(150, 143), arm(50, 30));

    public List<CheckCounts> checks(RolloutAnalysis analysis) {
        return analysis.memory().checks();
    }
}
