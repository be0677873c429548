package io.althing.console;

import io.althing.registry.values.Region;
import java.util.regex.Pattern;

/**
 * Where a reader shows a token.
 *
 * @param next the page to go on to; the overview if it is none of ours
 */
public record SignInPage(Region region, String next) {
    /** One slash only, and nothing that browsers read as a second one: that would lead to another host. */
    private static final Pattern OURS = Pattern.compile("/([^/\\\\\\s\\p{Cntrl}][^\\\\\\s\\p{Cntrl}]*)?");

    /** Leads nowhere else. */
    public SignInPage {
        next = OURS.matcher(next).matches() ? next : "/";
    }
}
