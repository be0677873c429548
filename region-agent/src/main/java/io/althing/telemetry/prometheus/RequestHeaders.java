package io.althing.telemetry.prometheus;

import io.althing.web.SharedSecret;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The headers that a metrics server asks for, such as credentials and a tenant, from lines {@code Name: value}. No message contains a value.
 *
 * @param lines read again when their file changes
 */
public record RequestHeaders(SharedSecret lines) {
    private static final Pattern HEADER = Pattern
            .compile("([A-Za-z0-9!#$%&'*+.^_`|~-]+):[ \\t]*([\\x21-\\x7e]([\\x20-\\x7e\\t]*))");

    record Header(String name, String value) {}

    /** @throws IllegalArgumentException naming the line that is no header */
    public RequestHeaders {
        parsed(lines.all());
    }

    List<Header> now() {
        return parsed(lines.all());
    }

    private static List<Header> parsed(List<String> lines) {
        return lines.stream().map(line -> {
            var header = HEADER.matcher(line);
            if (!header.matches()) {
                throw new IllegalArgumentException("line " + (lines.indexOf(line) + 1)
                        + " is no header; write one a line, such as `Authorization: Bearer TOKEN` or `X-Scope-OrgID: TEAM`");
            }
            return new Header(header.group(1), header.group(2));
        }).toList();
    }

    /** Says no value. */
    @Override
    public String toString() {
        return "headers";
    }
}
