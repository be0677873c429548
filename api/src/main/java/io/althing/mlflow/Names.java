package io.althing.mlflow;

import io.althing.http.ProblemException;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** MLflow's rules for names. */
final class Names {
    private static final Pattern TAG_KEY = Pattern.compile("[\\w/.: -]+", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Set<String> NO_PARTS = Set.of("", ".", "..");
    private static final Pattern RESERVED = Pattern.compile("(?i)latest|v[0-9]+");

    private Names() {}

    /** The title of a new model; empty if the name is a {@link ModelName}. */
    static Optional<String> title(String name) {
        if (name.contains("/") || name.contains(":") || name.equals(".") || name.startsWith("..")) {
            throw Refusals.invalid("Invalid model name '" + name
                    + "'. Names cannot contain '/' or ':', or look like a relative path.");
        }
        return Optional.of(name).filter(text -> !ModelName.of(text).value().equals(text));
    }

    static String tagKey(String key) {
        if (!TAG_KEY.matcher(key).matches()) {
            throw Refusals.invalid("Invalid tag name '" + key + "'. Use letters, digits, spaces and _ - . : /");
        }
        if (key.startsWith("..") || Arrays.stream(key.split("/", -1)).anyMatch(NO_PARTS::contains)) {
            throw Refusals.invalid(
                    "Invalid tag name '" + key + "'. As a path it must be relative, without an empty part, . or ..");
        }
        return key;
    }

    static AliasName alias(String name) {
        if (!AliasName.is(name)) {
            throw noAlias(name);
        }
        return new AliasName(name);
    }

    private static ProblemException noAlias(String name) {
        return Refusals.invalid(
                "Invalid alias name: '" + name + "'. Use up to 255 ASCII letters, digits, underscores and dashes.");
    }

    static AliasName newAlias(String name) {
        if (RESERVED.matcher(name).matches()) {
            throw Refusals.invalid("The alias name '" + name + "' is reserved.");
        }
        if (name.contains(".")) {
            throw noAlias(name);
        }
        return alias(name);
    }

    static DeclaredStage stage(String name) {
        return Arrays.stream(DeclaredStage.values()).filter(stage -> stage.name().equalsIgnoreCase(name)).findFirst()
                .orElseThrow(() -> Refusals.invalid("Invalid Model Version stage: " + name
                        + ". Value must be one of None, Staging, Production, Archived."));
    }

    static String of(DeclaredStage stage) {
        return stage.name().charAt(0) + stage.name().substring(1).toLowerCase(Locale.ROOT);
    }
}
