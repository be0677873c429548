package io.althing.web;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;

/**
 * TLS for Vert.x. Servers that ask nobody for a certificate speak it by BoringSSL, for which a new connection takes a fifth of the JDK's
 * processor time. Nodes, which keep their connections, do so by the JDK; so does everybody where BoringSSL has no library or cannot take the
 * key (Ed25519), or where the JDK's property {@code jdk.tls.server.cipherSuites} leaves out a suite of TLS 1.3: BoringSSL always takes all three.
 * The property names the suites that servers take, the preferred one first; Vert.x pays no heed to it.
 *
 * <p>Netty's own way to the JDK first tries something out with Bouncy Castle if that is on the class path, for which each process would load all
 * of it at its start: 0.4 seconds.
 */
public final class TlsEngines extends JdkSSLEngineOptions {
    private static final String PROPERTY = "jdk.tls.server.cipherSuites";
    private static final Set<String> OF_TLS_1_3 = Set.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256");
    private static final List<String> USUAL = List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    /**
     * The cipher suites that servers take, the preferred one first. What the JDK does not have is left out, as it does itself.
     *
     * @throws GeneralSecurityException if the property names none that this JDK has
     */
    public static List<String> serverSuites() throws GeneralSecurityException {
        String chosen = System.getProperty(PROPERTY);
        if (chosen == null) {
            return USUAL;
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[0], new TrustManager[0], null);
        List<String> known = List.of(context.getSupportedSSLParameters().getCipherSuites());
        List<String> taken = Arrays.stream(chosen.split(",")).map(String::strip).filter(known::contains).toList();
        if (taken.isEmpty()) {
            throw new GeneralSecurityException(PROPERTY + " names no cipher suite that this JDK has: '" + chosen
                    + "'; name others, such as " + USUAL.getFirst() + ", or none");
        }
        return taken;
    }

    @Override
    public TlsEngines copy() {
        return new TlsEngines();
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new Contexts();
    }

    private static final class Contexts implements SslContextFactory {
        private boolean client;
        private ClientAuth clientAuth = ClientAuth.NONE;
        private Optional<KeyManagerFactory> keys = Optional.empty();
        private Optional<TrustManagerFactory> trust = Optional.empty();

        @Override
        public SslContextFactory forClient(boolean forClient) {
            client = forClient;
            return this;
        }

        @Override
        public SslContextFactory clientAuth(ClientAuth auth) {
            clientAuth = auth;
            return this;
        }

        @Override
        public SslContextFactory keyMananagerFactory(KeyManagerFactory factory) {
            keys = Optional.of(factory);
            return this;
        }

        @Override
        public SslContextFactory trustManagerFactory(TrustManagerFactory factory) {
            trust = Optional.of(factory);
            return this;
        }

        @Override
        public SslContext create() throws SSLException {
            try {
                List<String> suites = client ? USUAL : serverSuites();
                boolean boring = !client && clientAuth == ClientAuth.NONE && suites.containsAll(OF_TLS_1_3)
                        && OpenSsl.isAvailable() && isOfUsualKind(keys.orElseThrow());
                return boring ? boring(suites) : jdks(suites);
            } catch (GeneralSecurityException e) {
                throw new SSLException("this machine cannot speak TLS as configured", e);
            }
        }

        private static boolean isOfUsualKind(KeyManagerFactory keys) {
            return Arrays.stream(keys.getKeyManagers()).filter(X509KeyManager.class::isInstance)
                    .map(X509KeyManager.class::cast).anyMatch(own -> own.getServerAliases("EC", null) != null
                            || own.getServerAliases("RSA", null) != null);
        }

        private SslContext boring(List<String> suites) throws SSLException, GeneralSecurityException {
            return SslContextBuilder.forServer(keys.orElseThrow()).sslProvider(SslProvider.OPENSSL).ciphers(suites)
                    .trustManager(nobody()).build();
        }

        /** Trusts nobody, as nobody is asked for a certificate. Without it Netty would read the platform's 150 authorities. */
        private static TrustManagerFactory nobody() throws GeneralSecurityException {
            try {
                KeyStore empty = KeyStore.getInstance("PKCS12");
                empty.load(null, null);
                var factory = TrustManagerFactory.getInstance("PKIX");
                factory.init(empty);
                return factory;
            } catch (IOException e) {
                throw new GeneralSecurityException("an empty key store cannot be made", e);
            }
        }

        private SslContext jdks(List<String> suites) throws GeneralSecurityException {
            SSLContext context = SSLContext.getInstance("TLS");
            // null would make the JDK read the platform's authorities, too
            context.init(keys.orElseThrow().getKeyManagers(),
                    trust.map(TrustManagerFactory::getTrustManagers).orElse(new TrustManager[0]), null);
            return new Engines(context, client, suites, clientAuth);
        }
    }

    /** The JDK's engines for Netty, whose own class for them reads the platform's 150 authorities before the first. */
    private static final class Engines extends SslContext {
        private final SSLContext context;
        private final boolean client;
        private final List<String> suites;
        private final ClientAuth clientAuth;

        Engines(SSLContext context, boolean client, List<String> suites, ClientAuth clientAuth) {
            this.context = context;
            this.client = client;
            this.suites = suites;
            this.clientAuth = clientAuth;
        }

        private SSLEngine ready(SSLEngine engine) {
            engine.setUseClientMode(client);
            engine.setEnabledCipherSuites(suites.toArray(String[]::new));
            if (clientAuth == ClientAuth.REQUIRE) {
                engine.setNeedClientAuth(true);
            } else if (clientAuth == ClientAuth.OPTIONAL) {
                engine.setWantClientAuth(true);
            }
            return engine;
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers) {
            return ready(context.createSSLEngine());
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
            return ready(context.createSSLEngine(host, port));
        }

        @Override
        public boolean isClient() {
            return client;
        }

        @Override
        public List<String> cipherSuites() {
            return suites;
        }

        @Override
        @SuppressWarnings("deprecation") // Netty still requires it
        public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return List::of;
        }

        @Override
        public SSLSessionContext sessionContext() {
            return client ? context.getClientSessionContext() : context.getServerSessionContext();
        }
    }
}
