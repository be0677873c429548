package io.althing.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class TlsEnginesTest {
    private static final String PROPERTY = "jdk.tls.server.cipherSuites";
    private static final List<String> CHOSEN = List.of("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_256_GCM_SHA384");

    private final Optional<String> before = Optional.ofNullable(System.clearProperty(PROPERTY));

    @AfterEach
    void restore() {
        before.ifPresentOrElse(suites -> System.setProperty(PROPERTY, suites), () -> System.clearProperty(PROPERTY));
    }

    private static List<String> suites(boolean client) throws GeneralSecurityException, SSLException {
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(null, new char[0]);
        return new TlsEngines().sslContextFactory().forClient(client).keyMananagerFactory(keys).create().cipherSuites();
    }

    @Test
    void a_server_takes_the_cipher_suites_of_the_jdks_property_in_that_order_and_a_client_offers_all()
            throws GeneralSecurityException, SSLException {
        List<String> usual = suites(false);
        System.setProperty(PROPERTY, String.join(",", CHOSEN));
        assertThat(suites(false)).isEqualTo(CHOSEN);
        assertThat(suites(true)).isEqualTo(usual).containsAll(CHOSEN);
    }

    @Test
    void what_the_jdk_does_not_have_is_left_out_and_a_property_without_any_other_is_refused_by_name()
            throws GeneralSecurityException, SSLException {
        System.setProperty(PROPERTY, " TLS_ROT_13 , TLS_AES_256_GCM_SHA384");
        assertThat(suites(false)).containsExactly("TLS_AES_256_GCM_SHA384");
        System.setProperty(PROPERTY, "TLS_ROT_13");
        assertThatThrownBy(() -> suites(false)).isInstanceOf(SSLException.class).cause()
                .hasMessageContainingAll(PROPERTY, "TLS_ROT_13", "TLS_AES_128_GCM_SHA256");
    }

    @ParameterizedTest
    @CsvSource({"EC, 256, SHA256withECDSA", "EC, 384, SHA384withECDSA", "EC, 521, SHA512withECDSA",
            "Ed25519, 255, Ed25519", "RSA, 2048, SHA256withRSA"})
    void a_server_shows_a_certificate_with_any_usual_key_whether_it_asks_for_one_or_not(String algorithm, int size,
            String signature) throws Exception {
        KeyStore own = keyStore(algorithm, size, signature);
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, new char[0]);
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(own);
        SslContext client = context(true, ClientAuth.NONE, keys, trust);
        for (ClientAuth auth : List.of(ClientAuth.NONE, ClientAuth.REQUIRE)) {
            SSLEngine asking = client.newEngine(ByteBufAllocator.DEFAULT);
            SSLEngine asked = context(false, auth, keys, trust).newEngine(ByteBufAllocator.DEFAULT);
            shakeHands(asking, asked);
            assertThat(asking.getSession().getPeerCertificates()).isEqualTo(own.getCertificateChain("own"));
            ReferenceCountUtil.release(asked);
        }
    }

    private static SslContext context(boolean client, ClientAuth auth, KeyManagerFactory keys,
            TrustManagerFactory trust) throws SSLException {
        return new TlsEngines().sslContextFactory().forClient(client).clientAuth(auth).keyMananagerFactory(keys)
                .trustManagerFactory(trust).create();
    }

    private static KeyStore keyStore(String algorithm, int size, String signature) throws Exception {
        KeyPairGenerator pairs = KeyPairGenerator.getInstance(algorithm);
        if (!algorithm.equals("Ed25519")) {
            pairs.initialize(size);
        }
        KeyPair pair = pairs.generateKeyPair();
        var name = new X500Name("CN=own");
        Instant now = Instant.now();
        var certificate = new JcaX509v3CertificateBuilder(name, BigInteger.ONE, Date.from(now.minusSeconds(60)),
                Date.from(now.plusSeconds(600)), name, pair.getPublic());
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        X509Certificate issued = new JcaX509CertificateConverter()
                .getCertificate(certificate.build(new JcaContentSignerBuilder(signature).build(pair.getPrivate())));
        store.setKeyEntry("own", pair.getPrivate(), new char[0], new X509Certificate[]{issued});
        store.setCertificateEntry("trusted", issued);
        return store;
    }

    private static void shakeHands(SSLEngine asking, SSLEngine asked) throws SSLException {
        ByteBuffer there = ByteBuffer.allocate(1 << 17);
        ByteBuffer back = ByteBuffer.allocate(1 << 17);
        for (int turn = 0; turn < 20; turn++) {
            step(asking, back, there);
            step(asked, there, back);
        }
        assertThat(List.of(asking.getHandshakeStatus(), asked.getHandshakeStatus()))
                .containsOnly(SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING);
    }

    /** Takes what the other end said and says what there is to say. */
    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        ByteBuffer nothing = ByteBuffer.allocate(0);
        ByteBuffer plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        in.flip();
        while (in.hasRemaining() && engine.unwrap(in, plain).bytesConsumed() > 0) {
            runTasks(engine);
        }
        in.compact();
        while (engine.wrap(nothing, out).bytesProduced() > 0) {
            runTasks(engine);
        }
        runTasks(engine);
    }

    private static void runTasks(SSLEngine engine) {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }
}
