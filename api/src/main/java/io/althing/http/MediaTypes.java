package io.althing.http;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Media types in requests, as RFC 9110 sections 8.3 and 12.5.1 have them. */
final class MediaTypes {
    private static final Pattern REFUSED = Pattern.compile(";\\s*q\\s*=\\s*0?(\\.0*)?\\s*(;|$)");
    private static final Pattern CHARSET = Pattern.compile(";\\s*charset\\s*=\\s*\"?([^\";\\s]+)");

    private MediaTypes() {}

    /** Whether somebody who sends this {@code Accept} takes one of the types. */
    static boolean any(String accept, Set<String> types) {
        return accept.isBlank() || accept.equals("*/*") || types.isEmpty() || types.contains(accept)
                || types.stream().anyMatch(type -> accepts(accept, type));
    }

    /** The most exact range that covers the type decides, wherever it stands. */
    private static boolean accepts(String accept, String type) {
        int exactness = 0;
        boolean accepted = false;
        for (String part : accept.toLowerCase(Locale.ROOT).split(",", -1)) {
            int covers = covers(bare(part), type);
            if (covers > exactness) {
                exactness = covers;
                accepted = !REFUSED.matcher(part).find();
            }
        }
        return accepted;
    }

    private static int covers(String range, String type) {
        if (range.equals(type)) {
            return 3;
        }
        if (range.endsWith("/*") && type.startsWith(range.substring(0, range.length() - 1))) {
            return 2;
        }
        return range.equals("*/*") || range.equals("*") ? 1 : 0;
    }

    /** Whether a body of this {@code Content-Type} is JSON in UTF-8, the only charset JSON travels in. */
    static boolean isJson(String contentType) {
        String type = contentType.toLowerCase(Locale.ROOT);
        return bare(type).equals("application/json") && (type.indexOf(';') < 0 || inUtf8(type));
    }

    private static boolean inUtf8(String type) {
        Matcher charset = CHARSET.matcher(type);
        return !charset.find() || charset.group(1).equals("utf-8") || charset.group(1).equals("us-ascii");
    }

    private static String bare(String type) {
        int end = type.indexOf(';');
        return (end < 0 ? type : type.substring(0, end)).strip();
    }
}
