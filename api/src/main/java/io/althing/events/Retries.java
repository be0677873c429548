package io.althing.events;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When one letter is sent again, and when it is given up. One thread. */
final class Retries {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(5);
    /** No receiver may ask for a longer pause. */
    private static final Duration LONGEST_ASKED = Duration.ofHours(1);
    /** For so long a receiver may be set up and answer as if it did not know the address. */
    private static final Duration SETTING_UP = Duration.ofMinutes(10);

    private Duration usual = SHORTEST;
    private Optional<Instant> unknownSince = Optional.empty();

    /** The pause before the next attempt. */
    Duration after(Courier.Answer.NotNow answer) {
        unknownSince = Optional.empty();
        return pause(answer.pause());
    }

    /** The pause before the next attempt; empty if the receiver has answered nothing else for the whole time that it may take to set it up. */
    Optional<Duration> after(Courier.Answer.HardlyEver answer, Instant asked) {
        Instant since = unknownSince.orElse(asked);
        unknownSince = Optional.of(since);
        return asked.isBefore(since.plus(SETTING_UP)) ? Optional.of(pause(answer.pause())) : Optional.empty();
    }

    private Duration pause(Duration asked) {
        Duration pause = asked.compareTo(usual) < 0 ? usual : shorter(asked, LONGEST_ASKED);
        usual = shorter(usual.multipliedBy(2), LONGEST);
        return pause;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
