package io.althing.registry.policy;

/**
 * One thing wrong with a policy file.
 *
 * @param field path within the file, for example {@code spec.strategy.canary.steps}
 * @param value what it says
 * @param problem what is wrong and what would be right
 */
public record FieldFault(String field, String value, String problem) {}
