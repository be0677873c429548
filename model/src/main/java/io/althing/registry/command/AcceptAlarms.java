package io.althing.registry.command;

import io.althing.registry.Alarm;
import io.althing.registry.command.CommandRule.By;
import io.althing.registry.command.CommandRule.Effect;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/**
 * A person accepts the present state of a model as normal: its open alarms end, and the regions learn their metrics anew.
 *
 * @param regions empty for every region
 * @param metric empty for every metric
 */
@CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
public record AcceptAlarms(ModelName model, List<Region> regions, Optional<Alarm.Metric> metric,
        @MaxSize(1000) String reason) implements Command.OfAlarms, CommandScope.OnModel, CommandScope.InRegions {
    public AcceptAlarms {
        regions = List.copyOf(regions);
    }
}
