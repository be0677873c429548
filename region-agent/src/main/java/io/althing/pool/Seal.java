package io.althing.pool;

import io.althing.agent.port.Signer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * Encrypts and authenticates what a region's agents exchange: AES-256-GCM, with a key for each message by HKDF (RFC 5869) from a random salt. The secret
 * is the region's signature over a fixed text that is signed nowhere else. Ed25519 is deterministic, so exactly the holders of the region's key have
 * it, and it changes with that key. Any thread.
 */
public final class Seal {
    private static final int SALT = 32;
    private static final int TAG = 16;
    private static final int KEY = 32;
    /** A key seals one message. */
    private static final GCMParameterSpec NONCE = new GCMParameterSpec(TAG * Byte.SIZE, new byte[12]);

    private final Signer signer;
    private final SecureRandom random = new SecureRandom();
    private Optional<String> publicKey = Optional.empty();
    private String secret = "";

    public Seal(Signer signer) {
        this.signer = signer;
    }

    /** @param context what the reader must know to open it, such as the question that it answers */
    byte[] close(byte[] message, byte[] context) {
        var salt = new byte[SALT];
        random.nextBytes(salt);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, salt, context).doFinal(message);
            return ByteBuffer.allocate(SALT + sealed.length).put(salt).put(sealed).array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot encrypt with AES-GCM and HKDF", e);
        }
    }

    /** Empty unless it was closed with the region's key and this context. */
    Optional<byte[]> open(byte[] sealed, byte[] context) {
        try {
            return sealed.length < SALT + TAG
                    ? Optional.empty()
                    : Optional.of(cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(sealed, SALT), context).doFinal(sealed,
                            SALT, sealed.length - SALT));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK cannot decrypt with AES-GCM and HKDF", e);
        }
    }

    private Cipher cipher(int mode, byte[] salt, byte[] context) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, KDF.getInstance("HKDF-SHA256").deriveKey("AES",
                HKDFParameterSpec.ofExtract().addIKM(secret()).addSalt(salt).thenExpand(context, KEY)), NONCE);
        return cipher;
    }

    private synchronized byte[] secret() {
        Optional<String> present = signer.publicKey();
        if (secret.isEmpty() || !present.equals(publicKey)) {
            publicKey = present;
            secret = signer.sign("althing: the secret of a region's gateways, format " + Wire.FORMAT).value();
        }
        return secret.getBytes(StandardCharsets.UTF_8);
    }
}
