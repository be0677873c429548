package io.althing.store;

import io.althing.audit.json.MalformedException;
import io.althing.keys.VerifyingKey;
import io.althing.registry.values.Signature;
import io.althing.registry.values.SignatureCheck;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Checks regions' signatures: Ed25519 (RFC 8032). Pure in its answers; keys are decoded once and remembered. */
public final class Ed25519Check implements SignatureCheck {
    private final Map<String, Optional<VerifyingKey>> keys = new ConcurrentHashMap<>();

    @Override
    public boolean verifies(String publicKey, String statement, Signature signature) {
        Optional<VerifyingKey> key = keys.computeIfAbsent(publicKey, Ed25519Check::decode);
        Optional<byte[]> bytes = base64(signature.value());
        return key.isPresent() && bytes.isPresent()
                && key.get().verifies(statement.getBytes(StandardCharsets.UTF_8), bytes.get());
    }

    private static Optional<VerifyingKey> decode(String publicKey) {
        try {
            return base64(publicKey).map(VerifyingKey::new);
        } catch (MalformedException noKey) {
            return Optional.empty();
        }
    }

    private static Optional<byte[]> base64(String text) {
        try {
            return Optional.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
