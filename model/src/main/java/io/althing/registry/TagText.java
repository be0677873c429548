package io.althing.registry;

import io.althing.registry.values.Blob;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A tag as a command sets it. */
public record TagText(@MaxSize(250) String key, @MaxSize(TagText.LONGEST) String value) {
    /** Characters of a value. */
    public static final int LONGEST = 100_000;
    /** A version's longer values, such as prompts, travel as blobs: an audit entry holds 64 KiB. */
    private static final int INLINE = 1000;

    /**
     * A version's tag as an event has it.
     *
     * @param value empty if {@code blob} names it
     * @param blob digest of the value in UTF-8
     */
    public record Recorded(String key, Optional<String> value, Optional<Sha256> blob) {
        /** The value, wherever it is kept. */
        public String text(RegistryState state) {
            return value.orElseGet(() -> blob.flatMap(digest -> state.get(Table.BLOBS, digest.value()))
                    .map(kept -> new String(kept.bytes(), StandardCharsets.UTF_8)).orElse(""));
        }
    }

    public Recorded recorded() {
        Optional<Sha256> digest = blob().map(Blob::digest);
        return new Recorded(key, Optional.of(value).filter(inline -> digest.isEmpty()), digest);
    }

    public static List<Blob> blobs(List<TagText> tags) {
        return tags.stream().flatMap(tag -> tag.blob().stream()).toList();
    }

    private Optional<Blob> blob() {
        return Optional.of(value).filter(text -> text.length() > INLINE)
                .map(text -> Blob.of(text.getBytes(StandardCharsets.UTF_8)));
    }
}
