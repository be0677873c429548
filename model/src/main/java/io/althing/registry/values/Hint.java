package io.althing.registry.values;

import java.util.List;
import java.util.Locale;

/** Lets a scan pass over rows without decoding them. The reader must still check the rows that it gets. */
public interface Hint {
    /** @param json the row as it is stored */
    boolean mayMatch(String key, String json);

    /** A text as searches compare it: in lower case, with one form of the Turkish i, the Greek sigma and the German sharp s. */
    static String folded(String text) {
        return text.replace('İ', 'i').toLowerCase(Locale.ROOT).replace('ı', 'i').replace('ς', 'σ').replace("ß", "ss");
    }

    /** For rows in whose texts each word of this text occurs, in any case. Only ASCII letters and digits count, which JSON writes as they are. */
    static Hint words(String text) {
        List<String> words = List.of(folded(text).split("[^a-z0-9]+", -1));
        return text.isBlank() ? (key, json) -> true : (key, json) -> {
            String lower = folded(json);
            for (String word : words) {
                if (!lower.contains(word)) {
                    return false;
                }
            }
            return true;
        };
    }
}
