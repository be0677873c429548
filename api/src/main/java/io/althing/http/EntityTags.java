package io.althing.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The entity tags in a condition such as {@code If-Match}, as RFC 9110 section 13.1 has them.
 *
 * @param any whether the condition is {@code *}
 * @param strong tags without their quotes
 * @param weak the same of those marked {@code W/}
 */
public record EntityTags(boolean any, List<String> strong, List<String> weak) {
    private static final Pattern TAG = Pattern.compile("\\G\\s*(W/)?\"([\\x21\\x23-\\x7e\\x80-\\xff]*)\"\\s*(?:,|$)");

    public EntityTags {
        strong = List.copyOf(strong);
        weak = List.copyOf(weak);
    }

    /** Reads the value of the header; empty if it is neither {@code *} nor a list of tags in double quotes. */
    static Optional<EntityTags> parse(String text) {
        if (text.strip().equals("*")) {
            return Optional.of(new EntityTags(true, List.of(), List.of()));
        }
        List<String> strong = new ArrayList<>();
        List<String> weak = new ArrayList<>();
        Matcher tag = TAG.matcher(text);
        int end = 0;
        while (end < text.length() && tag.find()) {
            (tag.group(1) == null ? strong : weak).add(tag.group(2));
            end = tag.end();
        }
        boolean whole = end == text.length() && !(strong.isEmpty() && weak.isEmpty());
        return whole ? Optional.of(new EntityTags(false, strong, weak)) : Optional.empty();
    }

    /** Whether one of them names the tag, for reading: weak ones do as well. */
    boolean admit(String tag) {
        return any || strong.contains(tag) || weak.contains(tag);
    }
}
