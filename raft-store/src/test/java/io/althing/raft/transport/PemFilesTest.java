package io.althing.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemFilesTest {
    @Test
    void a_directory_in_place_of_a_key_is_named_with_the_remedy(@TempDir Path directory) {
        assertThatIOException().isThrownBy(() -> PemFiles.key(directory, "EC"))
                .withMessageStartingWith(directory + " cannot be read").withMessageEndingWith("name a PEM file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void a_certificate_and_its_key_that_windows_saved_are_the_same(Charset charset, @TempDir Path directory)
            throws IOException {
        var node = new TlsFiles(directory.resolve("node.pem"), directory.resolve("node.key"),
                directory.resolve("authorities.pem"));
        NodeCertificates.create("authority", Duration.ofHours(1), InstantSource.system(), new SecureRandom())
                .issue(new PeerIdentity("town", "eu-west", "eu-1"), Duration.ofHours(1), node);
        var certificates = PemFiles.certificates(node.certificate());
        String algorithm = certificates.getFirst().getPublicKey().getAlgorithm();
        PrivateKey key = PemFiles.key(node.key(), algorithm);

        for (Path file : List.of(node.certificate(), node.key())) {
            Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"), charset);
        }

        assertThat(PemFiles.certificates(node.certificate())).isEqualTo(certificates);
        assertThat(PemFiles.key(node.key(), algorithm)).isEqualTo(key);
    }

    /** Root reads every file, so the refusal is given here. */
    @Test
    void a_key_of_another_user_is_named_with_the_remedy() {
        assertThat(PemFiles.unreadable(Path.of("node.key"), new AccessDeniedException("node.key")))
                .startsWith("node.key may not be read by the user").contains("make that user the owner");
    }
}
