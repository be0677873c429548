package io.althing.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class BodiesTest {
    @Test
    void a_compressed_body_needs_room_for_its_whole_length() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            gzip.write(new byte[5_000]);
        }
        Buffer packed = Buffer.buffer(bytes.toByteArray());

        assertThat(Bodies.unpacked(packed, "gzip", 10_000, length -> length <= 5_000).length()).isEqualTo(5_000);
        assertThatThrownBy(() -> Bodies.unpacked(packed, "gzip", 10_000, length -> length < 5_000))
                .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.problem().status()).isEqualTo(429));
    }
}
