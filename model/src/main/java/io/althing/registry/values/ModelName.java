package io.althing.registry.values;

import java.util.List;
import java.util.stream.Stream;

/** A model's name, unique in the registry. */
public record ModelName(String value) implements Comparable<ModelName> {
    private static final int DIGITS = 12;

    /** @throws IllegalArgumentException if the text is not a model name: a letter or digit, then up to 127 letters, digits, dots, dashes or underscores */
    public ModelName {
        if (!is(value)) {
            throw new IllegalArgumentException("'" + value
                    + "' is not a model name: a letter or digit, then up to 127 letters, digits, dots, dashes or underscores"
                    + (!value.isBlank() && !value.contains("/") && !value.contains(":")
                            ? ". If MLflow's clients call a model so, its name is " + of(value)
                            : ""));
        }
    }

    /** The name of a model that is called so: the text itself if it is a name, else its usable characters and a part of its digest. */
    public static ModelName of(String title) {
        if (is(title)) {
            return new ModelName(title);
        }
        String usable = title.replaceAll("[^A-Za-z0-9._-]+", "-").replaceAll("^[._-]+|-+$", "");
        return new ModelName((usable.isEmpty() ? "model" : usable.substring(0, Math.min(usable.length(), 100))) + "-"
                + Sha256.of(title).value().substring(0, DIGITS));
    }

    private static boolean is(String text) {
        return NameShape.fits(text, 128, "._-");
    }

    public static boolean mayHaveTitle(String name) {
        return name.startsWith("-", name.length() - DIGITS - 1);
    }

    /** The names in a text that separates them by commas, sorted; none if it is empty. */
    public static List<ModelName> listed(String text) {
        return Stream.of(text.split(",", -1)).filter(name -> !name.isEmpty()).map(ModelName::new).distinct().sorted()
                .toList();
    }

    @Override
    public int compareTo(ModelName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
