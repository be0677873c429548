package io.althing.registry.values;

/** The characters of names. Every row that is read has names, so this is no regular expression. */
public final class NameShape {
    private NameShape() {}

    /** Whether the text has from one to so many letters, digits, dots, dashes and underscores, with none of {@code notFirst} in front. */
    public static boolean fits(String text, int longest, String notFirst) {
        boolean fits = !text.isEmpty() && text.length() <= longest && notFirst.indexOf(text.charAt(0)) < 0;
        for (int i = 0; fits && i < text.length(); i++) {
            char c = text.charAt(i);
            fits = isLowerCase(c) || (c >= 'A' && c <= 'Z') || c == '.' || c == '_';
        }
        return fits;
    }

    /** Whether the text has from one to so many lower-case letters, digits and dashes, with a letter in front. */
    static boolean fitsHost(String text, int longest) {
        boolean fits = !text.isEmpty() && text.length() <= longest && text.charAt(0) >= 'a';
        for (int i = 0; fits && i < text.length(); i++) {
            fits = isLowerCase(text.charAt(i));
        }
        return fits;
    }

    /** A lower-case letter, a digit or a dash. */
    private static boolean isLowerCase(char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
    }
}
