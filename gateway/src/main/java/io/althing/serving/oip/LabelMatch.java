package io.althing.serving.oip;

import io.althing.registry.values.Texts;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a label says that a prediction was right. Both are texts, without the blanks around them. Numbers are compared as numbers, so
 * {@code 1}, {@code 1.0} and {@code "1"} are one class; {@code true} is 1 and {@code false} is 0, in any case; other texts must be the same
 * letter by letter. A prediction between 0 and 1 is a probability: at {@value #THRESHOLD} or above it says yes, and its label is 0 or 1.
 */
public enum LabelMatch {
    RIGHT, WRONG,
    /** A number and a name, or a measured number and another: neither right nor wrong. */
    INCOMPARABLE;

    /** From here on a probability says yes. */
    public static final double THRESHOLD = 0.5;

    /** Sums in single precision leave the range of a probability: ten trees that agree give 1.0000001. */
    private static final double ROUNDING = 1e-4;
    /** One label in so many may be of another kind than the predictions. */
    private static final int ODD_ONES = 100;

    /** A text with more digits is a name; a double may have so many decimals. */
    private static final int MOST_DIGITS = 40;
    private static final int MOST_DECIMALS = 400;

    private static final int LONGEST_KEPT = 128;
    private static final int BEGINNING = 40;

    /** What pandas, NumPy and JavaScript write where a label is not known; in other letter case they are names of classes. */
    private static final Set<String> MISSING = Set.of("", "NaN", "nan", "-nan", "<NA>", "NaT");

    /** Whether the text is a label; some texts say that there is none. */
    public static boolean known(String label) {
        return !MISSING.contains(label.strip());
    }

    /** Whether so many labels are incomparable that the others do not tell how often the predictions are right. */
    public static boolean odd(long incomparable, long compared) {
        return incomparable * ODD_ONES > compared + incomparable;
    }

    /** A text that is short enough to be remembered for each request, and matches the same labels: of a long one, its beginning and its digest. */
    static String brief(String text) {
        String plain = text.strip();
        if (plain.length() <= LONGEST_KEPT) {
            return plain;
        }
        try {
            return Texts.beginning(plain, BEGINNING) + "#" + HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(plain.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** The beginnings of the two, for people. */
    public static String words(String prediction, String label) {
        return "label '" + shown(label) + "' for prediction '" + shown(prediction) + "'";
    }

    private static String shown(String text) {
        return text.length() <= BEGINNING ? text : Texts.beginning(text, BEGINNING) + "…";
    }

    /** Compares the two. */
    public static LabelMatch of(String prediction, String label) {
        Optional<BigDecimal> predicted = number(prediction.strip());
        Optional<BigDecimal> labelled = number(label.strip());
        if (predicted.isEmpty() && labelled.isEmpty()) {
            return right(brief(prediction).equals(brief(label)));
        }
        return predicted.isEmpty() || labelled.isEmpty() ? INCOMPARABLE : of(predicted.get(), labelled.get());
    }

    private static LabelMatch of(BigDecimal predicted, BigDecimal label) {
        if (predicted.compareTo(label) == 0) {
            return RIGHT;
        }
        if (whole(predicted)) {
            return whole(label) ? WRONG : INCOMPARABLE;
        }
        boolean yes = label.compareTo(BigDecimal.ONE) == 0;
        return isProbability(predicted.doubleValue()) && (yes || label.signum() == 0)
                ? right(yes == predicted.doubleValue() >= THRESHOLD)
                : INCOMPARABLE;
    }

    static boolean isProbability(double score) {
        return score >= -ROUNDING && score <= 1 + ROUNDING;
    }

    private static LabelMatch right(boolean same) {
        return same ? RIGHT : WRONG;
    }

    private static boolean whole(BigDecimal number) {
        return number.signum() == 0 || number.stripTrailingZeros().scale() <= 0;
    }

    private static Optional<BigDecimal> number(String text) {
        switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> {
                return Optional.of(BigDecimal.ONE);
            }
            case "false" -> {
                return Optional.of(BigDecimal.ZERO);
            }
            default -> {
                try {
                    return Optional.of(new BigDecimal(text)).filter(number -> number.precision() <= MOST_DIGITS
                            && Math.abs((long) number.scale()) <= MOST_DECIMALS);
                } catch (NumberFormatException e) {
                    return Optional.empty();
                }
            }
        }
    }
}
