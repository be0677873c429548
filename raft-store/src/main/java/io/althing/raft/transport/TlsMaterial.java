package io.althing.raft.transport;

import io.althing.web.OwnCertificate;
import io.althing.web.TlsEngines;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** A node's certificate, key and authorities, read and checked, ready for handshakes: TLS 1.3 only, both sides authenticated. */
final class TlsMaterial {
    private static final Set<String> PROTOCOLS = Set.of("TLSv1.3");
    private static final long HANDSHAKE_SECONDS = 10;
    /** What the JDK calls the key exchange where the certificate does not decide it. */
    private static final String TLS_1_3 = "UNKNOWN";

    private final PeerIdentity identity;
    private final List<X509Certificate> chain;
    private final List<X509Certificate> authorities;
    private final ActiveCertificates active;
    private final KeyManagerFactory keys;
    private final X509ExtendedTrustManager trust;

    private TlsMaterial(PeerIdentity identity, X509Certificate[] chain, List<X509Certificate> authorities,
            KeyManagerFactory keys, X509ExtendedTrustManager trust) {
        this.identity = identity;
        this.chain = List.of(chain);
        this.authorities = authorities;
        this.active = active(chain, authorities);
        this.keys = keys;
        this.trust = trust;
    }

    PeerIdentity identity() {
        return identity;
    }

    ActiveCertificates active() {
        return active;
    }

    boolean hasCertificatesOf(TlsMaterial other) {
        return chain.equals(other.chain) && authorities.equals(other.authorities);
    }

    /**
     * Reads and checks the files: the key must be the certificate's, which must be active and of one of the authorities.
     *
     * @throws IOException naming the file that is missing, unreadable or unfit
     */
    static TlsMaterial load(TlsFiles files) throws IOException {
        X509Certificate[] chain = PemFiles.certificates(files.certificate()).toArray(X509Certificate[]::new);
        X509Certificate leaf = chain[0];
        PeerIdentity identity = PeerIdentity.of(leaf).orElseThrow(() -> new IOException("certificate "
                + files.certificate()
                + " names no node: it needs exactly one subject alternative name of the form althing://cluster/region/node"));
        PrivateKey key = PemFiles.key(files.key(), leaf.getPublicKey().getAlgorithm());
        try {
            if (!OwnCertificate.fits(key, leaf)) {
                throw new IOException("key " + files.key() + " is not that of certificate " + files.certificate());
            }
            List<X509Certificate> authorities = PemFiles.certificates(files.authorities());
            X509ExtendedTrustManager trust = trust(authorities);
            trust.checkServerTrusted(chain, TLS_1_3);
            trust.checkClientTrusted(chain, TLS_1_3);
            return new TlsMaterial(identity, chain, authorities, OwnCertificate.keys(chain, key), trust);
        } catch (CertificateException e) {
            String unfit = "is not fit for both ends of TLS, or none of the authorities in " + files.authorities()
                    + " stands for it (" + e.getMessage() + ")";
            throw new IOException("certificate " + files.certificate() + " " + untimely(e).orElse(unfit), e);
        } catch (GeneralSecurityException e) {
            throw new IOException("certificate " + files.certificate() + ", key " + files.key() + " and authorities "
                    + files.authorities() + " cannot be used: " + e.getMessage(), e);
        }
    }

    private static ActiveCertificates active(X509Certificate[] chain, List<X509Certificate> authorities) {
        Instant first = authorities.stream().map(a -> a.getNotAfter().toInstant()).min(Comparator.naturalOrder())
                .orElseThrow();
        return new ActiveCertificates(chain[0].getSerialNumber().toString(16), end(chain), authorities.size(), first);
    }

    /** The chain has passed its check, so it does not need an intermediate certificate that has ended already. */
    private static Instant end(X509Certificate[] chain) {
        Instant now = InstantSource.system().instant();
        return Arrays.stream(chain).map(certificate -> certificate.getNotAfter().toInstant()).filter(now::isBefore)
                .min(Comparator.naturalOrder()).orElse(now);
    }

    /** Whether the failure is, at its root, that a certificate's time is over. */
    static boolean expired(Throwable failure) {
        return isCausedBy(failure, CertificateExpiredException.class);
    }

    /** What to say of a certificate that was refused for its dates, with the remedy. */
    static Optional<String> untimely(Throwable failure) {
        if (isCausedBy(failure, CertificateNotYetValidException.class)) {
            return Optional.of("is not valid yet; check the clocks of this machine and of the one that issued it");
        }
        return expired(failure) ? Optional.of("has expired; issue a new one") : Optional.empty();
    }

    private static boolean isCausedBy(Throwable failure, Class<? extends CertificateException> cause) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (cause.isInstance(t)) {
                return true;
            }
        }
        return false;
    }

    private static X509ExtendedTrustManager trust(Collection<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore others = KeyStore.getInstance("PKCS12");
        others.load(null, null);
        int n = 0;
        for (X509Certificate authority : authorities) {
            others.setCertificateEntry("authority-" + n++, authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(others);
        return Arrays.stream(factory.getTrustManagers()).filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast).findFirst()
                .orElseThrow(() -> new GeneralSecurityException("this JDK has no PKIX trust manager"));
    }

    /** Whether a peer's certificates, accepted before, would be accepted now. */
    boolean stillTrusts(X509Certificate[] chain) {
        try {
            trust.checkClientTrusted(chain, TLS_1_3);
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    void secure(NetServerOptions options, Refusals refusals) {
        ServerSSLOptions ssl = server(refusals);
        options.setSsl(true).setClientAuth(ssl.getClientAuth()).setKeyCertOptions(ssl.getKeyCertOptions())
                .setTrustOptions(ssl.getTrustOptions()).setEnabledSecureTransportProtocols(PROTOCOLS)
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS).setSslEngineOptions(new TlsEngines());
    }

    /** @param refusals told whose certificate was not accepted, and why */
    ServerSSLOptions server(Refusals refusals) {
        return new ServerSSLOptions().setClientAuth(ClientAuth.REQUIRED).setKeyCertOptions(KeyCertOptions.wrap(keys))
                .setTrustOptions(TrustOptions.wrap(new LoggingTrustManager(trust, refusals)))
                .setEnabledSecureTransportProtocols(PROTOCOLS).setSslHandshakeTimeout(HANDSHAKE_SECONDS);
    }

    /** Without host names: who answers is checked against the identity that was dialled. */
    ClientSSLOptions client(Refusals refusals) {
        return new ClientSSLOptions().setHostnameVerificationAlgorithm("").setKeyCertOptions(KeyCertOptions.wrap(keys))
                .setTrustOptions(TrustOptions.wrap(new LoggingTrustManager(trust, refusals)))
                .setEnabledSecureTransportProtocols(PROTOCOLS).setSslHandshakeTimeout(HANDSHAKE_SECONDS);
    }
}
