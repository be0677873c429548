package io.althing.catalog;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.catalog.PromptTags;
import io.althing.registry.values.ModelName;
import java.util.Map;

/** MLflow keeps a prompt as a model with a tag, and its text in a tag of each version. */
public final class Prompts {
    public static final String MARK = PromptTags.MARK;
    public static final String TEXT = PromptTags.TEXT;
    public static final String TYPE = PromptTags.TYPE;

    private Prompts() {}

    public static boolean is(RegistryState state, ModelName model) {
        return state.get(Table.TAGS, Table.key(model, MARK)).filter(tag -> tag.value().equals("true")).isPresent();
    }

    public static boolean marked(Map<String, String> tags) {
        return "true".equals(tags.get(MARK));
    }
}
