package io.althing.registry.values;

/** The characters of names. Every row that is read has names, so this is no regular expression. */
final class NameShape {
    private NameShape() {}

    /** Whether the text has from one to so many letters, digits, dots, dashes and underscores, with none of {@code notFirst} in front. */
    static boolean fits(String text, int longest, String notFirst) {
        boolean fits = !text.isEmpty() && text.length() <= longest && notFirst.indexOf(text.charAt(0)) < 0;
        for (int i = 0; fits && i < text.length(); i++) {
            char c = text.charAt(i);
            fits = c < 0x80 && (Character.isLetterOrDigit(c) || c == '.' || c == '-' || c == '_');
        }
        return fits;
    }
}
