package io.althing.registry.values;

/** An Ed25519 signature, 64 bytes in base64, over the text that {@link SignedStatement} writes. */
public record Signature(@MaxSize(128) String value) {
    /** What a command carries until it is signed. */
    public static final Signature UNSIGNED = new Signature("");
}
