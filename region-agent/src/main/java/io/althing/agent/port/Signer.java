package io.althing.agent.port;

import io.althing.files.EditedText;
import io.althing.files.MountedSecret;
import io.althing.files.Reread;
import io.althing.keys.SigningKey;
import io.althing.registry.command.Command;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.values.Signature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signs what the region says with the region's own key: Ed25519 (RFC 8032). Any thread. */
public final class Signer {
    private static final Logger LOG = LoggerFactory.getLogger(Signer.class);

    private final UnaryOperator<byte[]> key;
    private final Supplier<Optional<String>> publicKey;

    private Signer(UnaryOperator<byte[]> key, Supplier<Optional<String>> publicKey) {
        this.key = key;
        this.publicKey = publicKey;
    }

    /**
     * Signs by other means than a key in memory: a hardware module, or what a simulation has in place of signatures.
     *
     * @param key gives the signature's bytes over a statement's; any thread
     */
    public static Signer of(UnaryOperator<byte[]> key) {
        return new Signer(key, Optional::empty);
    }

    /**
     * Reads the key's file: one line, the 32-byte seed in base64. It is read again when it changes, and one that cannot be used then leaves the
     * former key.
     *
     * @throws IOException if it is missing, broken, or open to others than its owner; the message says what to do
     */
    public static Signer read(Path file) throws IOException {
        var keys = new KeyFile(file);
        return new Signer(statement -> keys.present().key.apply(statement), () -> keys.present().publicKey());
    }

    /** The last key that could be read from a file. */
    private static final class KeyFile {
        private final Reread<Signer, IOException> file;
        private Signer key;
        private String complaint = "";

        KeyFile(Path path) throws IOException {
            this.file = new Reread<>(List.of(path), InstantSource.system(), () -> load(path));
            this.key = file.get();
        }

        synchronized Signer present() {
            try {
                key = file.get();
                complaint = "";
            } catch (IOException e) {
                if (!complaint.equals(e.toString())) {
                    complaint = e.toString();
                    LOG.error("the region signs with its former key: {}", e instanceof AccessDeniedException
                            ? "this user may not read " + e.getMessage() + "; give the file to the agent's user"
                            : e.getMessage());
                }
            }
            return key;
        }
    }

    private static Signer load(Path file) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        if (mode.stream().anyMatch(p -> p.name().startsWith("GROUP") || p.name().startsWith("OTHERS"))
                && !MountedSecret.is(file)) {
            throw new IOException(
                    file + " is open to others than its owner; a private key must not be: chmod 600 " + file);
        }
        try {
            return ofSeed(Base64.getDecoder().decode(EditedText.read(file).strip()));
        } catch (IllegalArgumentException e) {
            throw new IOException("key file " + file + " does not hold the 32 bytes of an Ed25519 seed in base64", e);
        }
    }

    /** @throws IllegalArgumentException unless the seed has 32 bytes */
    public static Signer ofSeed(byte[] seed) {
        SigningKey key = SigningKey.of(seed);
        return new Signer(key::sign, () -> Optional.of(Base64.getEncoder().encodeToString(key.publicKey())));
    }

    /** The public half of the key that signs now, in base64; empty for a signer made by {@link #of}. */
    public Optional<String> publicKey() {
        return publicKey.get();
    }

    /** The signature over the text as UTF-8. */
    public Signature sign(String statement) {
        return new Signature(
                Base64.getEncoder().encodeToString(key.apply(statement.getBytes(StandardCharsets.UTF_8))));
    }

    /** The command with the region's signature, if its kind carries one. */
    public Command signed(String cluster, Command command) {
        return SignedStatement.signed(cluster, command, this::sign);
    }
}
