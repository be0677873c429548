package io.althing.registry.command;

import io.althing.registry.command.CommandRule.By;
import io.althing.registry.command.CommandRule.Effect;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.List;

/** Begins a {@link Freeze}. */
@CommandRule(by = By.OPERATOR, effect = Effect.SAFE)
public record FreezeRollouts(FreezeId freeze, Instant until, List<Region> regions, @MaxSize(100) List<String> models,
        @MaxSize(1000) String reason) implements Command.OfFreezes {}
