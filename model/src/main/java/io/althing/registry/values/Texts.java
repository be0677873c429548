package io.althing.registry.values;

import java.util.stream.Collectors;

/** Texts that quote callers and servers. One with half a surrogate pair can be neither stored nor sent. */
public final class Texts {
    private Texts() {}

    /** The text without its half characters. */
    public static String whole(String text) {
        return text.codePoints().filter(sign -> Character.getType(sign) != Character.SURROGATE)
                .mapToObj(Character::toString).collect(Collectors.joining());
    }

    /** Whether the text has no half character. */
    @SuppressWarnings("LoopOverCharArray") // with a node's limits on inlining, charAt is a call for each character
    public static boolean isWhole(String text) {
        for (char each : text.toCharArray()) {
            if (Character.isSurrogate(each)) {
                return text.codePoints().noneMatch(sign -> Character.getType(sign) == Character.SURROGATE);
            }
        }
        return true;
    }

    /** Characters as people and other languages count them. */
    public static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    /** Its whole characters within the first {@code most} code units. */
    public static String beginning(String text, int most) {
        return whole(text.substring(0, Math.min(most, text.length())));
    }
}
