package io.althing.registry.catalog;

import java.util.Set;

/** The tags that make a version a prompt. They never change, as a model's files do not. */
public final class PromptTags {
    public static final String MARK = "mlflow.prompt.is_prompt";
    public static final String TEXT = "mlflow.prompt.text";
    public static final String TYPE = "_mlflow_prompt_type";
    public static final Set<String> ALL = Set.of(MARK, TEXT, TYPE, "_mlflow_prompt_response_format");

    private PromptTags() {}
}
