package io.althing.registry.command;

import io.althing.registry.command.CommandRule.By;
import io.althing.registry.command.CommandRule.Effect;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.MaxSize;
import java.util.List;

/**
 * Lifts a {@link Freeze} before its end.
 *
 * @param models it is lifted for these only; empty for all
 */
@CommandRule(by = By.OPERATOR, effect = Effect.FORWARD)
public record UnfreezeRollouts(FreezeId freeze, @MaxSize(100) List<String> models,
        @MaxSize(1000) String reason) implements Command.OfFreezes {}
