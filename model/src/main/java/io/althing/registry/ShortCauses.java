package io.althing.registry;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Records;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Shortens the texts and lists in a {@link Cause}, so that an audit entry can hold it many times. What rules read of it stays. */
public final class ShortCauses {
    /** A text keeps at least so many bytes, and an item of a list is taken to need as many. */
    private static final int LEAST = 32;
    private static final int ESCAPED = 6;
    /** Names, which are short and must stay whole. */
    private static final Set<Class<?>> NAMES = Set.of(Region.class, ModelName.class, VersionId.class, RolloutId.class,
            RollbackVoteId.class);

    private ShortCauses() {}

    /** @param bytes about how much JSON its texts and lists may take */
    public static Cause of(Cause cause, int bytes) {
        return (Cause) shortened(cause, bytes);
    }

    private static Object shortened(Object value, int bytes) {
        return switch (value) {
            case String text -> beginning(text, Math.max(LEAST, bytes));
            case Optional<?> maybe -> maybe.map(present -> shortened(present, bytes));
            case Cause.Converted c -> new Cause.Converted(beginning(c.text(), Math.max(LEAST, bytes)), c.meanings());
            case Cause.Refused c -> new Cause.Refused(c.kind(), each(c.facts(), bytes));
            case Cause.Several(List<Cause> all) -> new Cause.Several(several(all, bytes));
            case Cause.Pauses(List<Cause> all) -> new Cause.Pauses(each(all, bytes));
            case List<?> items -> {
                int kept = Math.clamp(bytes / LEAST, Math.min(1, items.size()), items.size());
                yield items.stream().limit(kept).map(item -> shortened(item, bytes / kept)).toList();
            }
            case Record whole when !NAMES.contains(whole.getClass()) ->
                Records.mapped(whole, component -> shortened(component, bytes));
            default -> value;
        };
    }

    /** Circumstances go from the end, except that a region serves nothing. */
    private static List<Cause> several(List<Cause> all, int bytes) {
        int kept = Math.max(1, bytes / (4 * LEAST));
        return each(Stream.concat(all.stream().limit(kept),
                all.stream().skip(kept).filter(Cause.ServesNothing.class::isInstance)).toList(), bytes);
    }

    private static List<Cause> each(List<Cause> causes, int bytes) {
        return causes.stream().map(cause -> of(cause, bytes / causes.size())).toList();
    }

    private static String beginning(String text, int bytes) {
        int room = bytes;
        int end = 0;
        for (int character : text.codePoints().toArray()) {
            room -= bytes(character);
            if (room < 0) {
                return text.substring(0, end) + "...";
            }
            end += Character.charCount(character);
        }
        return text;
    }

    /** The most that the character takes in JSON. */
    private static int bytes(int character) {
        if (character < ' ') {
            return ESCAPED;
        }
        return character == '"' || character == '\\'
                ? 2
                : Character.toString(character).getBytes(StandardCharsets.UTF_8).length;
    }
}
