package io.althing.node.config;

import io.althing.client.FileErrors;
import io.althing.client.GitIgnore;
import io.althing.files.DurableFiles;
import io.althing.files.EditedText;
import io.althing.files.MountedSecret;
import io.althing.keys.SealingKeys;
import io.althing.keys.SigningKey;
import io.althing.node.process.ConfigException;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Secrets in files for their owner's eyes only: tokens, and Ed25519 keys, of which a file's first line is the 32-byte seed of RFC 8032 in base64.
 * The log's key may have further lines: the former {@link SealingKeys}.
 */
public final class KeyFiles {
    private KeyFiles() {}

    /** A new key from the platform's secure randomness. */
    public static SigningKey generate() {
        return SigningKey.generate(new SecureRandom());
    }

    /** The public half, raw 32 bytes in base64. */
    public static String publicKey(SigningKey key) {
        return Base64.getEncoder().encodeToString(key.publicKey());
    }

    /**
    * The public half of the key in a file, raw 32 bytes in base64.
    *
    * @throws ConfigException if the file is missing, broken, or readable by others than its owner
    */
    public static String publicKey(Path file) throws ConfigException {
        return publicKey(SigningKey.of(seed(file)));
    }

    /** Writes the private half to a new file that only its owner can read. */
    public static void write(Path file, SigningKey key) throws IOException {
        write(file, key, List.of());
    }

    public static void write(Path file, SigningKey key, List<String> formerSealingKeys) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        DurableFiles.replaceSecret(file,
                Stream.concat(Stream.of(Base64.getEncoder().encodeToString(key.seed())), formerSealingKeys.stream())
                        .collect(Collectors.joining("\n", "", "\n")).getBytes(StandardCharsets.UTF_8));
        GitIgnore.file(file);
    }

    /**
     * Makes a key in a new file that only its owner can read.
     *
     * @return the public half, raw 32 bytes in base64
     */
    public static String create(Path file) throws IOException {
        SigningKey key = generate();
        write(file, key);
        return publicKey(key);
    }

    /**
     * The 32 bytes of a private key.
     *
     * @throws ConfigException if the file is missing, broken, or readable by others than its owner
     */
    public static byte[] seed(Path file) throws ConfigException {
        try {
            requirePrivate(file, "a private key");
            byte[] seed = Base64.getDecoder().decode(lines(file).findFirst().orElse(""));
            if (seed.length != SigningKey.BYTES) {
                throw new ConfigException(file + " holds " + seed.length + " bytes; an Ed25519 key has 32");
            }
            return seed;
        } catch (NoSuchFileException e) {
            throw new ConfigException("there is no key file " + file + "; `althing cluster init` makes the keys", e);
        } catch (IOException e) {
            throw new ConfigException("key file " + FileErrors.with(file, e), e);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("key file " + file + " does not hold a key in base64: " + e.getMessage(), e);
        }
    }

    private static Stream<String> lines(Path file) throws IOException {
        return EditedText.read(file).lines().map(String::strip).filter(line -> !line.isEmpty());
    }

    /**
     * The keys of the registry's secrets, from the file of the log's key.
     *
     * @throws ConfigException as {@link #seed}
     */
    public static SealingKeys sealing(Path logKey) throws ConfigException {
        try {
            return SealingKeys.of(seed(logKey), lines(logKey).skip(1).toList());
        } catch (IOException e) {
            throw new ConfigException("key file " + FileErrors.with(logKey, e), e);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("key file " + logKey + " has a line that is no key: " + e.getMessage(), e);
        }
    }

    /**
     * The token in a file, which may be replaced while the process runs.
     *
     * @param what names the file in messages
     * @throws ConfigException if the file is missing, or readable by others than its owner
     */
    public static SharedSecret token(String what, Path file) throws ConfigException {
        try {
            requirePrivate(file, "a token");
            return SharedSecret.in(file);
        } catch (IOException e) {
            throw new ConfigException(what + FileErrors.with(file, e), e);
        }
    }

    private static void requirePrivate(Path file, String secret) throws IOException, ConfigException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        if ((mode.contains(PosixFilePermission.GROUP_READ) || mode.contains(PosixFilePermission.OTHERS_READ))
                && !MountedSecret.is(file)) {
            throw new ConfigException(file + " can be read by others; " + secret + " must not be: chmod 600 " + file);
        }
    }
}
