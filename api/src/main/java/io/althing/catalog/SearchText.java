package io.althing.catalog;

import io.althing.registry.values.Hint;
import java.text.Normalizer;

/** Free text as searches compare it. */
public final class SearchText {
    private SearchText() {}

    /** As {@link Hint#folded}, and with one form of each accented letter. */
    public static String folded(String text) {
        return Hint.folded(Normalizer.normalize(text, Normalizer.Form.NFC));
    }
}
