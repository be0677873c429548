package io.althing.registry.command;

import io.althing.registry.values.MaxSize;
import java.util.List;

/** A node writes to the audit log what has happened there. */
@CommandRule(by = CommandRule.By.NODE, effect = CommandRule.Effect.GROWS)
public record RecordActivity(@MaxSize(RecordActivity.MOST) List<Activity> activities) implements Command.OfNodes {
    /** So many fit an audit entry. */
    public static final int MOST = 50;
}
