package io.althing.router.kubernetes;

import io.althing.web.OwnCertificate;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A server's TLS key that follows from a seed. Its callers know its digest, so it needs no authority, no name and no renewal.
 *
 * @param pin as curl's {@code --pinnedpubkey} takes it
 */
record PinnedKey(SSLContext context, String pin) {
    private static final String KIND = "Ed25519";
    /** No expiry, by RFC 5280, section 4.1.2.5. */
    private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    /** @param seed 32 secret bytes */
    static PinnedKey of(byte[] seed) throws IOException {
        var secret = new Ed25519PrivateKeyParameters(seed);
        SubjectPublicKeyInfo shown = SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(secret.generatePublicKey());
        var name = new X500Name("CN=althing files");
        try {
            PrivateKey key = KeyFactory.getInstance(KIND)
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(PrivateKeyInfoFactory.createPrivateKeyInfo(secret).getEncoded()));
            X509Certificate certificate = new JcaX509CertificateConverter().getCertificate(
                    new X509v3CertificateBuilder(name, BigInteger.ONE, Date.from(Instant.EPOCH), Date.from(NEVER), name,
                            shown)
                            .build(new JcaContentSignerBuilder(KIND).build(key)));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(OwnCertificate.keys(new X509Certificate[]{certificate}, key).getKeyManagers(), null, null);
            return new PinnedKey(context, "sha256//"
                    + Base64.getEncoder()
                            .encodeToString(MessageDigest.getInstance("SHA-256").digest(shown.getEncoded())));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("this JDK cannot speak TLS with " + KIND, e);
        }
    }
}
