package io.althing.registry.command;

import io.althing.registry.Alarm;
import io.althing.registry.command.CommandRule.By;
import io.althing.registry.command.CommandRule.Effect;
import io.althing.registry.values.AddedLater;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.util.Optional;

/**
 * A region raises an {@link Alarm}, or says that its version is well again.
 *
 * @param revision of the alarm as the region saw it; 0 if there was none
 * @param basis the figures, for people
 * @param failsProbation present if the version is on a probation that nothing but this alarm can judge
 */
@CommandRule(by = By.REGION, effect = Effect.SAFE)
public record ReportAlarm(ModelName model, Region region, VersionId version, Alarm.Metric metric, boolean open,
        long revision, @MaxSize(1000) String basis, Signature signature, @AddedLater Optional<Boolean> failsProbation)
        implements
            Command.OfAlarms,
            CommandScope.OfRegion {
    /** One that says nothing of a probation. */
    public ReportAlarm(ModelName model, Region region, VersionId version, Alarm.Metric metric, boolean open,
            long revision,
            String basis, Signature signature) {
        this(model, region, version, metric, open, revision, basis, signature, Optional.empty());
    }
}
