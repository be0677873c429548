package io.althing.node.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateFilesTest {
    private final List<String> used = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();
    private final Path key;
    private final CertificateFiles files;

    CertificateFilesTest(@TempDir Path dir) throws IOException {
        key = Files.writeString(dir.resolve("node.key"), "former");
        files = new CertificateFiles(new CertificateFiles.Before(List.of(key)), InstantSource.system(),
                () -> used.add(Files.readString(key)), complaints::add);
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            files.look();
        }
    }

    @Test
    void a_file_that_cannot_be_read_is_named_once_and_is_unfit_until_it_is_back() throws IOException {
        Files.delete(key);
        look(4);
        assertThat(complaints).singleElement().asString().contains(key + " does not exist");
        assertThat(files.unfit()).isTrue();

        Files.writeString(key, "former");
        look(4);
        assertThat(files.unfit()).isFalse();
        assertThat(used).containsExactly("former");
    }

    @Test
    void the_api_takes_up_a_renewed_certificate_where_nodes_speak_plaintext() throws IOException {
        var meters = new SimpleMeterRegistry();
        var before = new CertificateFiles.Before(List.of(key));
        Files.writeString(key, "renewed");
        CertificateFiles ofApi = CertificateWatch.ofApiAlone(before, meters, () -> used.add("API"));

        ofApi.look();
        ofApi.look();
        assertThat(used).containsExactly("API");

        Files.delete(key);
        ofApi.look();
        ofApi.look();
        assertThat(meters.get("althing.certificate.unfit").gauge().value()).isOne();
    }

    @Test
    void a_file_that_is_gone_for_one_look_is_being_replaced() throws IOException {
        Files.delete(key);
        look(1);
        Files.writeString(key, "next");
        look(4);
        assertThat(complaints).isEmpty();
        assertThat(used).containsExactly("next");
    }
}
