package io.althing.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsMaterialTest {
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final TlsFiles files;
    private final Holder root = holder("root");
    private final Holder intermediate = holder("intermediate");
    private final Holder node = holder("node");

    private record Holder(X500Principal name, KeyPair keys) {}

    TlsMaterialTest(@TempDir Path directory) throws Exception {
        this.files = new TlsFiles(directory.resolve("node.pem"), directory.resolve("node.key"),
                directory.resolve("authorities.pem"));
        PemFiles.writeKey(files.key(), node.keys().getPrivate());
        PemFiles.writeCertificates(files.authorities(), List.of(issue(root, root, 3650)));
    }

    @Test
    void a_certificate_that_outlives_its_intermediate_ends_with_it() throws Exception {
        assertThat(endOf(issue(node, intermediate, 365), issue(intermediate, root, 5))).isEqualTo(inDays(5));
    }

    @Test
    void an_intermediate_that_has_ended_and_is_not_needed_does_not_count() throws Exception {
        assertThat(endOf(issue(node, intermediate, 365), issue(intermediate, root, 1000),
                issue(root, holder("former root"), -1))).isEqualTo(inDays(365));
    }

    private Instant endOf(X509Certificate... chain) throws Exception {
        PemFiles.writeCertificates(files.certificate(), List.of(chain));
        return TlsMaterial.load(files).active().ends();
    }

    private Instant inDays(int days) {
        return now.plus(Duration.ofDays(days));
    }

    private X509Certificate issue(Holder to, Holder by, int days) throws Exception {
        var builder = new JcaX509v3CertificateBuilder(by.name(), BigInteger.valueOf(10L + days), Date.from(inDays(-2)),
                Date.from(inDays(days)), to.name(), to.keys().getPublic());
        if (to.equals(node)) {
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(
                    new GeneralName(GeneralName.uniformResourceIdentifier, "althing://town/eu-west/eu-1")));
        } else {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        }
        return new JcaX509CertificateConverter().getCertificate(
                builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(by.keys().getPrivate())));
    }

    private static Holder holder(String name) throws Exception {
        return new Holder(new X500Principal("CN=" + name), KeyPairGenerator.getInstance("EC").generateKeyPair());
    }
}
