package io.althing.registry.rules;

import io.althing.registry.FeatureLevel;
import java.nio.charset.StandardCharsets;

/** A person's reason is repeated in up to three events of each region, and all of them must fit into one audit entry. */
final class Reasons {
    /** Bytes of JSON for one event of every region. */
    private static final int ROOM = 8_000;
    private static final int ESCAPED = 6;

    private Reasons() {}

    /** As much of the reason as every region's events can repeat. The whole one belongs in an event that occurs once. */
    static String repeated(DecisionContext asked, String reason) {
        int room = ROOM / Math.max(1, asked.regions().size());
        int end = 0;
        for (int character : reason.codePoints().toArray()) {
            room -= bytes(character);
            if (room < 0 && asked.follows(FeatureLevel.KEEP_SERVING)) {
                return reason.substring(0, end) + "...";
            }
            end += Character.charCount(character);
        }
        return reason;
    }

    /** The most that the character takes in JSON. */
    private static int bytes(int character) {
        if (character < ' ') {
            return ESCAPED;
        }
        return character == '"' || character == '\\'
                ? 2
                : Character.toString(character).getBytes(StandardCharsets.UTF_8).length;
    }
}
