package io.althing.chaos.bench;

import java.util.SplittableRandom;

/** The keys and values of a registry benchmark: 10,000 tags of 500 models, with values of 256 bytes that are different each time. */
public final class Keys {
    static final int COUNT = 10_000;
    static final int MODELS = 500;
    static final int VALUE_BYTES = 256;
    private static final int NUMBER_DIGITS = 16;
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";

    private final String tail;

    /** @param seed draws what all values end with */
    Keys(long seed) {
        var random = new SplittableRandom(seed);
        var text = new StringBuilder();
        for (int i = 0; i < VALUE_BYTES - NUMBER_DIGITS; i++) {
            text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        tail = text.toString();
    }

    /** What a write changes. */
    enum Change {
        TAG, VERSION, ALIAS
    }

    /** Of ten mixed writes, eight set a tag, one registers a version and one moves an alias. All models get each kind. */
    static Change mixed(long number) {
        return switch ((int) ((number + number / MODELS) % 10)) {
            case 0 -> Change.VERSION;
            case 5 -> Change.ALIAS;
            default -> Change.TAG;
        };
    }

    /** The model that a request is about. */
    static String model(long number) {
        return "m" + (1000 + number % MODELS);
    }

    /** The key of its tag. */
    static String tag(long number) {
        return "k" + (100 + number % COUNT / MODELS);
    }

    /** The value that a request writes. */
    String value(long number) {
        String digits = Long.toString(number);
        return "0".repeat(NUMBER_DIGITS - digits.length()) + digits + tail;
    }
}
