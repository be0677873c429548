package io.althing.registry.policy;

import io.althing.registry.refusal.Reason;
import io.althing.registry.refusal.Refusal;

/**
 * One thing wrong with a policy file.
 *
 * @param field path within the file, for example {@code spec.strategy.canary.steps}
 * @param value what it says
 */
public record FieldFault(String field, String value, Reason reason) {
    public FieldFault(String field, Object value, Refusal kind, Object... facts) {
        this(field, value.toString(), kind.of(facts));
    }

    /** What is wrong and what would be right, for people. */
    public String problem() {
        return reason.sentence();
    }
}
