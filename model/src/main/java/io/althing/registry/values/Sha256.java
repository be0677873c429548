package io.althing.registry.values;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A SHA-256 digest as 64 lower-case hexadecimal digits; the name of an artifact or blob. */
public record Sha256(String value) implements Comparable<Sha256> {
    /** Cloned for each digest, because {@code MessageDigest.getInstance} is slow. */
    private static final MessageDigest UNUSED = unused();
    private static final int DIGITS = 64;

    /** @throws IllegalArgumentException if the text is not a SHA-256 digest: 64 lower-case hexadecimal digits */
    public Sha256 {
        if (!isDigest(value)) {
            throw new IllegalArgumentException(
                    "'" + value + "' is not a SHA-256 digest: 64 lower-case hexadecimal digits");
        }
    }

    private static MessageDigest unused() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** The digest of some bytes. */
    public static Sha256 of(byte[] bytes) {
        MessageDigest whole = begin();
        whole.update(bytes);
        return of(whole);
    }

    /** The digest of the text's bytes in UTF-8. */
    public static Sha256 of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** For bytes that come in pieces; {@link #of(MessageDigest)} gives the digest of them all. */
    public static MessageDigest begin() {
        try {
            return (MessageDigest) UNUSED.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the SHA-256 of every Java platform can be copied", e);
        }
    }

    /** Of what was put in since {@link #begin}. */
    public static Sha256 of(MessageDigest whole) {
        return new Sha256(HexFormat.of().formatHex(whole.digest()));
    }

    /** Whether the text is 64 lower-case hexadecimal digits. */
    public static boolean isDigest(String text) {
        if (text.length() != DIGITS) {
            return false;
        }
        // without branches, which the processor cannot foresee between digits and letters
        int others = 0;
        for (byte c : text.getBytes(StandardCharsets.ISO_8859_1)) {
            others |= ((c - '0') | ('9' - c)) & ((c - 'a') | ('f' - c));
        }
        return others >= 0;
    }

    @Override
    public int compareTo(Sha256 other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
