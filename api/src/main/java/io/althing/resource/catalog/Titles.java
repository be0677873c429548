package io.althing.resource.catalog;

import io.althing.http.Problems;
import io.althing.registry.values.ModelName;

/** People know some models only by the titles that MLflow's clients gave them. */
public final class Titles {
    private Titles() {}

    /** The name, or the beginning of names and {@code *}, that a token's limits keep for what somebody wrote. */
    public static String inLimits(String given) {
        String written = given.strip();
        if (written.matches("[^*/:]+")) {
            return ModelName.of(written).value();
        }
        String beginning = written.replaceFirst("\\*$", "");
        if (written.equals("*") || ModelName.of(beginning).value().equals(beginning)) {
            return written;
        }
        throw Problems
                .invalidField("models",
                        "'" + written + "' is no model's name, nor the beginning of one and *. Names have"
                                + " letters, digits, dots, dashes and underscores, as althing model list shows them")
                .asException();
    }
}
