package io.althing.catalog;

import java.util.Arrays;
import java.util.Locale;

/** Where a version is in its life. If regions differ, its stage in all is the last of theirs in this order. */
public enum Stage {
    TRAINING, STAGED, DEPRECATED, ROLLED_BACK, CANARY, PRODUCTION;

    /**
     * Reads a stage in any case, with a space, a dash or an underscore between its words.
     *
     * @throws IllegalArgumentException if the text is no stage
     */
    public static Stage of(String text) {
        return Arrays.stream(values()).filter(stage -> stage.name().equalsIgnoreCase(text.replaceAll("[ -]", "_")))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("'" + text
                        + "' is not a stage: training, staged, canary, production, deprecated or rolled-back"));
    }

    /** As people write it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
