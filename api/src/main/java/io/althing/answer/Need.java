package io.althing.answer;

import io.althing.registry.Alarm;
import io.althing.registry.HowTo;
import java.util.Optional;

/**
 * Something that waits for a person.
 *
 * @param link the path of the console's page that tells more
 * @param alarm if it is one
 */
public record Need(String words, String link, Optional<Alarm> alarm) {
    public Need(String words, String link) {
        this(words, link, Optional.empty());
    }

    public static Need of(Alarm alarm) {
        return new Need(alarm.words() + ". If that is the new normal: " + HowTo.accept(alarm),
                "/console/models/" + alarm.model(), Optional.of(alarm));
    }
}
