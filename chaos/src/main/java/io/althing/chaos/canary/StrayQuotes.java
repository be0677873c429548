package io.althing.chaos.canary;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * A table's lines with each quote doubled that stands in a field which does not begin with one, as in {@code 27" screen}. The parser would take
 * all rows up to the next quote for one field.
 */
final class StrayQuotes extends BufferedReader {
    private final char separator;
    private boolean quoted;

    StrayQuotes(Reader text, char separator) {
        super(text);
        this.separator = separator;
    }

    @Override
    public @Nullable String readLine() throws IOException {
        String line = super.readLine();
        if (line == null || line.indexOf('"') < 0) {
            return line;
        }
        var escaped = new StringBuilder();
        boolean bare = false;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            escaped.append(next);
            if (next == '"' && bare) {
                escaped.append(next);
            } else if (next == '"') {
                quoted = !quoted;
            } else if (!quoted) {
                bare = next != separator && (bare || !Character.isWhitespace(next));
            }
        }
        return escaped.toString();
    }
}
