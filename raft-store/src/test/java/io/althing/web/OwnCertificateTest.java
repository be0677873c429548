package io.althing.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.raft.transport.NodeCertificates;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import io.althing.raft.transport.TlsFiles;
import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import javax.net.ssl.X509KeyManager;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnCertificateTest {
    private final Vertx vertx = Vertx.vertx();
    private final TlsFiles used;
    private final TlsFiles next;
    private final OwnCertificate own;

    OwnCertificateTest(@TempDir Path directory) throws IOException {
        this.used = issued(directory, "used");
        this.next = issued(directory, "next");
        this.own = new OwnCertificate(vertx, used.certificate(), used.key());
        own.read();
    }

    private static TlsFiles issued(Path directory, String name) throws IOException {
        var files = new TlsFiles(directory.resolve(name + ".pem"), directory.resolve(name + ".key"),
                directory.resolve("authorities.pem"));
        NodeCertificates.create("authority", Duration.ofHours(1), InstantSource.system(), new SecureRandom())
                .issue(new PeerIdentity("town", "eu-west", "eu-1"), Duration.ofHours(1), files);
        return files;
    }

    private static void copyUnderTheOldTime(Path from, Path to) throws IOException {
        FileTime old = Files.getLastModifiedTime(to);
        Files.setLastModifiedTime(Files.write(to, Files.readAllBytes(from)), old);
    }

    private X509Certificate shown(KeyCertOptions options, String kind) throws Exception {
        var keys = (X509KeyManager) options.getKeyManagerFactory(vertx).getKeyManagers()[0];
        return keys.getCertificateChain(keys.chooseServerAlias(kind, null, null))[0];
    }

    private static void write(Path file, Object object) throws IOException {
        try (var pem = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            pem.writeObject(object);
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void a_new_certificate_waits_for_its_key_whatever_the_times_of_the_files_are() throws Exception {
        assertThat(own.renewed()).isEmpty();

        copyUnderTheOldTime(next.certificate(), used.certificate());
        assertThatThrownBy(own::renewed).hasMessageContaining("is not that of certificate");
        assertThat(own.renewed()).as("it is told once").isEmpty();

        copyUnderTheOldTime(next.key(), used.key());
        assertThat(shown(own.renewed().orElseThrow(), "EC"))
                .isEqualTo(PemFiles.certificates(next.certificate()).getFirst());
        assertThat(own.renewed()).isEmpty();
    }

    @Test
    void a_key_that_is_half_written_or_missing_is_named() throws IOException {
        Files.writeString(used.key(), "-----BEGIN");
        assertThatThrownBy(own::renewed).hasMessageContainingAll("used.key", "cannot be used");
        Files.delete(used.key());
        assertThatThrownBy(own::renewed).hasMessageContainingAll("used.key", "cannot be read");
    }

    @Test
    void an_ed25519_key_is_taken_as_between_nodes() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        var name = new X500Principal("CN=eu-1");
        write(used.key(), new JcaPKCS8Generator(pair.getPrivate(), null));
        write(used.certificate(), new JcaX509v3CertificateBuilder(name, BigInteger.ONE, Date.from(Instant.EPOCH),
                Date.from(Instant.now()), name, pair.getPublic())
                .build(new JcaContentSignerBuilder("Ed25519").build(pair.getPrivate())));

        assertThat(shown(own.read(), "EdDSA").getPublicKey()).isEqualTo(pair.getPublic());
    }
}
