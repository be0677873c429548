package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.raft.transport.NodeCertificates;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import io.althing.raft.transport.TlsFiles;
import io.althing.web.Http;
import io.althing.web.NodeTrust;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets which certificate from a node with {@code api.certificateFor}, as docs/operate/certificates.md says. */
class PublicCertificateTest {
    private static final String HOST = "registry.example.com";

    private final Path data;
    private final TlsFiles node;
    private final Settings.Certificate own;

    PublicCertificateTest(@TempDir Path data) throws IOException {
        this.data = data;
        this.node = new TlsFiles(data.resolve("node.pem"), data.resolve("node.key"), data.resolve("authorities.pem"));
        this.own = new Settings.Certificate(data.resolve("api.pem"), data.resolve("api.key"),
                Optional.of(new Settings.Only(List.of(new SNIHostName(HOST)),
                        new Settings.Certificate(node.certificate(), node.key()))));
        NodeCertificates.create("authority", Duration.ofHours(1), InstantSource.system(), new SecureRandom())
                .issue(new PeerIdentity("town", "eu-west", "eu-1"), Duration.ofHours(1), node);
    }

    private TestRegion start(String kind, int bits, String signature) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        var subject = new X500Principal("CN=public");
        write(own.key(), new JcaPKCS8Generator(pair.getPrivate(), null));
        write(own.chain(), new JcaX509v3CertificateBuilder(subject, BigInteger.ONE, Date.from(Instant.EPOCH),
                Date.from(Instant.now().plusSeconds(3_600)), subject, pair.getPublic())
                .addExtension(Extension.subjectAlternativeName, false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, HOST)))
                .build(new JcaContentSignerBuilder(signature).build(pair.getPrivate())));
        return TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0).with(own));
    }

    private static void write(Path file, Object object) throws IOException {
        try (var pem = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            pem.writeObject(object);
        }
    }

    /** The subject that a caller sees who trusts both certificates and names this host, or none. */
    private String shownFor(TestRegion region, String... host) throws Exception {
        KeyStore both = KeyStore.getInstance("PKCS12");
        both.load(null, null);
        both.setCertificateEntry("own", PemFiles.certificates(own.chain()).getFirst());
        both.setCertificateEntry("cluster", PemFiles.certificates(node.authorities()).getFirst());
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(both);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", region.base().getPort())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(Arrays.stream(host).<SNIServerName>map(SNIHostName::new).toList());
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSubjectX500Principal().getName();
        }
    }

    @ParameterizedTest
    @CsvSource({"RSA, 2048, SHA256withRSA", "Ed25519, 255, Ed25519"})
    @Tag("long")
    void a_certificate_for_a_public_name_shuts_out_no_agent_or_command(String kind, int bits, String signature)
            throws Exception {
        try (TestRegion region = start(kind, bits, signature);
                HttpClient client = Http.client(Duration.ofSeconds(5),
                        Optional.of(NodeTrust.context(node.authorities())))) {
            for (String member : List.of("127.0.0.1", "localhost")) {
                URI health = URI.create("https://" + member + ":" + region.base().getPort() + "/healthz");
                assertThat(client.send(HttpRequest.newBuilder(health).build(), BodyHandlers.discarding()).statusCode())
                        .as(member).isEqualTo(200);
            }
            assertThat(shownFor(region, "Registry.example.com")).isEqualTo("CN=public");
            assertThat(shownFor(region)).as("a caller who names no host").isEqualTo("CN=eu-1");
        }
    }
}
