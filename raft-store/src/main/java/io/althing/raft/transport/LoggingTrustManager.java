package io.althing.raft.transport;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Decides as another does, and tells of each certificate that is not accepted: whose it was, from where, and why. */
final class LoggingTrustManager extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager delegate;
    private final Refusals refusals;

    private interface Check {
        void run() throws CertificateException;
    }

    LoggingTrustManager(X509ExtendedTrustManager delegate, Refusals refusals) {
        this.delegate = delegate;
        this.refusals = refusals;
    }

    private void tell(X509Certificate[] chain, String host, Check check) throws CertificateException {
        try {
            check.run();
        } catch (CertificateException e) {
            String whose = Optional.of(chain).filter(c -> c.length > 0)
                    .map(c -> PeerIdentity.of(c[0]).map(PeerIdentity::toString)
                            .orElseGet(() -> c[0].getSubjectX500Principal().getName()))
                    .orElse("nobody");
            var kind = TlsMaterial.expired(e) ? Refusals.Kind.EXPIRED_CERTIFICATE : Refusals.Kind.FOREIGN_CERTIFICATE;
            String why = TlsMaterial.untimely(e).orElse("is of no authority trusted here");
            refusals.refuse(kind, host, "the certificate of " + whose + " " + why);
            throw e;
        }
    }

    private static String host(SSLEngine engine) {
        return Optional.ofNullable(engine.getPeerHost()).orElse("a caller");
    }

    private static String host(Socket socket) {
        return String.valueOf(socket.getRemoteSocketAddress());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        tell(chain, host(engine), () -> delegate.checkClientTrusted(chain, authType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        tell(chain, host(engine), () -> delegate.checkServerTrusted(chain, authType, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        tell(chain, host(socket), () -> delegate.checkClientTrusted(chain, authType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        tell(chain, host(socket), () -> delegate.checkServerTrusted(chain, authType, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        tell(chain, "a caller", () -> delegate.checkClientTrusted(chain, authType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        tell(chain, "a peer", () -> delegate.checkServerTrusted(chain, authType));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
