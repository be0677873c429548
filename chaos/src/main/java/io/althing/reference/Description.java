package io.althing.reference;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A field's or metric's description. It may end with "Range: 1 to 60.", "Default: 10." or "Labels: model.", which get their own cells. */
record Description(String text) {
    static final String FIELD_COLUMNS = Entry.columns("field", "values", "default", "meaning");

    private static final Pattern FACTS = Pattern.compile("(?:^| )(?:(?:Range|Default|Labels): |Required\\.).*");

    String meaning() {
        return Entry.prose(FACTS.matcher(text).replaceFirst(""));
    }

    Optional<String> fact(String name) {
        Matcher found = Pattern.compile("\\b" + name + ": (.+?)\\.(?= Default: |$)").matcher(text);
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    /** @param given the default, if the source has it outside the description */
    Entry field(String name, String values, boolean required, Optional<String> given) {
        return Entry.row(name, Entry.code(name), values + fact("Range").map(range -> ", " + range).orElse(""),
                required || text.endsWith("Required.")
                        ? "required"
                        : given.or(() -> fact("Default")).orElse(values.equals("group") ? "" : "none"),
                meaning());
    }
}
