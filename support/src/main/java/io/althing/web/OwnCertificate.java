package io.althing.web;

import io.althing.files.EditedText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.X509KeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's certificate and key in two PEM files. Vert.x takes a key of another certificate, and then fails every handshake; so it gets
 * only what was found to fit. Any thread.
 */
public final class OwnCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(OwnCertificate.class);
    private static final long RENEWAL_MILLIS = 5_000;
    private static final List<String> KINDS = List.of("EC", "RSA", "EdDSA");
    private static final Pattern PKCS_8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)-----END");

    private final Vertx vertx;
    private final Path chain;
    private final Path key;
    private List<Buffer> active = List.of();
    private String complaint = "";

    /** Reads nothing yet. */
    public OwnCertificate(Vertx vertx, Path chain, Path key) {
        this.vertx = vertx;
        this.chain = chain;
        this.key = key;
    }

    /**
     * What the files hold now.
     *
     * @throws IllegalStateException naming the files, if one cannot be read or they do not belong together
     */
    public synchronized KeyCertOptions read() {
        return taken(bytes());
    }

    /**
     * Like {@link #read} for callers who name one of these hosts, and the node's certificate for all others.
     *
     * @throws IllegalStateException as {@link #read} does, for either
     */
    public KeyCertOptions readFor(List<SNIHostName> hosts, OwnCertificate ofNode) {
        KeyCertOptions own = read();
        KeyCertOptions node = ofNode.read();
        try {
            return KeyCertOptions.wrap(new CertificateChoice(manager(own.getKeyManagerFactory(vertx)), hosts,
                    manager(node.getKeyManagerFactory(vertx))));
        } catch (Exception e) {
            throw new IllegalStateException("certificate " + chain + " cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * What the files hold, if that is not what was given out last.
     *
     * @throws IllegalStateException as {@link #read} does, but only once while the reason stays the same
     */
    public synchronized Optional<KeyCertOptions> renewed() {
        String told = complaint;
        complaint = "";
        try {
            return Optional.of(bytes()).filter(now -> !now.equals(active)).map(this::taken);
        } catch (IllegalStateException e) {
            complaint = String.valueOf(e.getMessage());
            if (complaint.equals(told)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * A server that shows this certificate. Connections made after the files changed get the new one, for as long as Vert.x or the calling verticle runs.
     *
     * @throws IllegalStateException as {@link #read} does
     */
    public HttpServer server(HttpServerOptions options) {
        HttpServer http = vertx.createHttpServer(
                options.setSsl(true).setSslEngineOptions(new TlsEngines()).setKeyCertOptions(read()));
        vertx.setPeriodic(RENEWAL_MILLIS, _ -> vertx.executeBlocking(this::renewed, false)
                .compose(renewed -> renewed.isEmpty()
                        ? Future.succeededFuture()
                        : http.updateSSLOptions(new ServerSSLOptions().setKeyCertOptions(renewed.get()), true)
                                .onSuccess(_ -> LOG.info("port {} uses the new certificate", http.actualPort())))
                .onFailure(
                        e -> LOG.error("port {} keeps its former certificate: {}", http.actualPort(), e.getMessage())));
        return http;
    }

    private List<Buffer> bytes() {
        try {
            return List.of(Buffer.buffer(EditedText.unmarked(chain)), Buffer.buffer(EditedText.unmarked(key)));
        } catch (IOException e) {
            throw new IllegalStateException("certificate " + chain + " or key " + key + " cannot be read: " + e, e);
        }
    }

    private KeyCertOptions taken(List<Buffer> files) {
        KeyManagerFactory keys;
        boolean fits;
        try {
            keys = keys(files.getFirst(), files.getLast());
            fits = fits(manager(keys));
        } catch (Exception e) {
            throw new IllegalStateException(
                    "certificate " + chain + " and key " + key + " cannot be used: " + e.getMessage(), e);
        }
        if (!fits) {
            throw new IllegalStateException("key " + key + " is not that of certificate " + chain);
        }
        active = files;
        return KeyCertOptions.wrap(keys);
    }

    /** Vert.x reads the older forms of RSA and EC keys, too, but no Ed25519 key. */
    private KeyManagerFactory keys(Buffer certificates, Buffer pem) throws Exception {
        Optional<PrivateKey> edwards = edwards(pem);
        return edwards.isEmpty()
                ? new PemKeyCertOptions().setCertValue(certificates).setKeyValue(pem).getKeyManagerFactory(vertx)
                : keys(CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(certificates.getBytes()))
                        .toArray(X509Certificate[]::new), edwards.get());
    }

    private static Optional<PrivateKey> edwards(Buffer pem) throws GeneralSecurityException {
        Matcher found = PKCS_8.matcher(pem.toString(StandardCharsets.US_ASCII));
        try {
            return found.find()
                    ? Optional.of(KeyFactory.getInstance("EdDSA")
                            .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(found.group(1)))))
                    : Optional.empty();
        } catch (InvalidKeySpecException ofAnotherKind) {
            return Optional.empty();
        }
    }

    /** What shows this certificate in handshakes. */
    public static KeyManagerFactory keys(X509Certificate[] chain, PrivateKey key)
            throws GeneralSecurityException, IOException {
        KeyStore own = KeyStore.getInstance("PKCS12");
        own.load(null, null);
        own.setKeyEntry("node", key, new char[0], chain);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, new char[0]);
        return keys;
    }

    private static boolean fits(X509KeyManager keys) throws GeneralSecurityException {
        Optional<String> alias = KINDS.stream().map(kind -> keys.chooseServerAlias(kind, null, null))
                .filter(Objects::nonNull).findFirst();
        return alias.isEmpty() || fits(keys.getPrivateKey(alias.get()), keys.getCertificateChain(alias.get())[0]);
    }

    private static X509KeyManager manager(KeyManagerFactory keys) {
        return (X509KeyManager) keys.getKeyManagers()[0];
    }

    /** Whether the key is that of the certificate. */
    public static boolean fits(PrivateKey key, X509Certificate leaf) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm();
        };
        byte[] probe = "whose key is this?".getBytes(StandardCharsets.US_ASCII);
        Signature signing = Signature.getInstance(algorithm);
        signing.initSign(key);
        signing.update(probe);
        Signature verifying = Signature.getInstance(algorithm);
        verifying.initVerify(leaf.getPublicKey());
        verifying.update(probe);
        return verifying.verify(signing.sign());
    }
}
