package io.althing.serving.openai;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The field {@code openai} of a backend.
 *
 * @param prices What a million tokens cost in any currency, by the server's name for the model; {@code *} for all others.
 * @param firstTokenSeconds How long a stream may take to its first token. Range: 1 or more. Default: 60.
 * @param silenceSeconds How long a stream may be silent after that. It has no limit as a whole. Range: 1 or more. Default: 60.
 * @param record A file to which each complete answer is appended as a line of JSON: {@code time}, {@code model}, {@code version}, {@code id},
 *        {@code request} and {@code answer}. Without it, no prompt or answer is logged or stored.
 */
public record OpenAiSettings(Optional<SortedMap<String, Prices>> prices, Optional<Integer> firstTokenSeconds,
        Optional<Integer> silenceSeconds, Optional<Path> record) {
    public static final OpenAiSettings USUAL = new OpenAiSettings(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty());
    /** For an answer that is not streamed, unless the backend has a timeout: as long as OpenAI's clients wait. */
    public static final Duration WHOLE_ANSWER = Duration.ofMinutes(10);
    private static final int USUAL_SECONDS = 60;

    /** @throws IllegalArgumentException if a time is not above 0 */
    public OpenAiSettings {
        if (firstTokenSeconds.orElse(1) < 1 || silenceSeconds.orElse(1) < 1) {
            throw new IllegalArgumentException("openai.firstTokenSeconds and silenceSeconds must be 1 or more");
        }
    }

    /** A copy whose {@code record}, if it is relative, lies in this directory. */
    public OpenAiSettings in(Path directory) {
        return new OpenAiSettings(prices, firstTokenSeconds, silenceSeconds, record.map(directory::resolve));
    }

    Optional<Prices> prices(String model) {
        return prices.map(all -> all.getOrDefault(model, all.get("*")));
    }

    Duration firstToken() {
        return Duration.ofSeconds(firstTokenSeconds.orElse(USUAL_SECONDS));
    }

    Duration silence() {
        return Duration.ofSeconds(silenceSeconds.orElse(USUAL_SECONDS));
    }
}
