package io.althing.console.action;

import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;

/**
 * The form that compares two versions of a model.
 *
 * @param offered the newest versions, newest first
 * @param more whether there are others, so that a name must be typed
 * @param a what the form has chosen at first, and {@code b}
 */
public record VersionChoice(ModelName model, List<String> offered, boolean more, String a, String b) {
    public VersionChoice {
        offered = List.copyOf(offered);
    }

    /** A form that compares the version with the one registered before it, or else with the newest, the older one first; empty if there is no other. */
    public static Optional<VersionChoice> around(ModelName model, List<String> offered, boolean more, String version) {
        return offered.stream().dropWhile(other -> !other.equals(version)).skip(1).findFirst()
                .map(before -> new VersionChoice(model, offered, more, before, version))
                .or(() -> offered.stream().findFirst().filter(newest -> !newest.equals(version))
                        .map(newest -> new VersionChoice(model, offered, more, version, newest)));
    }
}
