package io.althing.serving.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArtifactCacheTest {
    @TempDir
    Path directory = Path.of("");
    private final Map<Sha256, byte[]> origin = new HashMap<>();
    private int downloads;

    private InputStream open(Sha256 digest) throws IOException {
        downloads++;
        byte[] bytes = origin.get(digest);
        if (bytes == null) {
            throw new IOException("the region's API has no artifact " + digest);
        }
        return new ByteArrayInputStream(bytes);
    }

    private Sha256 publish(String text) throws Exception {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        Sha256 digest = new Sha256(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)));
        origin.put(digest, bytes);
        return digest;
    }

    @Test
    void an_artifact_is_fetched_once_and_then_read_from_disk() throws Exception {
        Sha256 digest = publish("a model");
        ArtifactCache cache = ArtifactCache.open(directory, this::open);

        assertThat(cache.find(digest)).isEmpty();
        assertThat(cache.get(digest)).hasContent("a model");
        assertThat(ArtifactCache.open(directory, this::open).get(digest)).hasContent("a model");
        assertThat(downloads).isEqualTo(1);
        assertThat(cache.all()).containsExactly(digest);
    }

    @Test
    void checking_a_large_file_on_every_processor_holds_up_no_other_work() throws Exception {
        ArtifactCache cache = ArtifactCache.open(directory, this::open);
        int processors = Runtime.getRuntime().availableProcessors();
        var begun = new CountDownLatch(processors);
        List<RandomAccessFile> sparse = new ArrayList<>();
        try (var background = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < processors; i++) {
                    Sha256 digest = Sha256.of("large " + i);
                    sparse.add(new RandomAccessFile(directory.resolve(digest.value()).toFile(), "rw"));
                    sparse.getLast().setLength(256L << 30);
                    var _ = background.submit(() -> {
                        begun.countDown();
                        return cache.get(digest);
                    });
                }
                begun.await();
                assertThat(background.submit(() -> true)).succeedsWithin(20, TimeUnit.SECONDS);
            } finally {
                for (RandomAccessFile file : sparse) {
                    file.setLength(0);
                    file.close();
                }
            }
        }
    }

    @Test
    void a_download_that_takes_long_holds_up_no_other() throws Exception {
        Sha256 slow = publish("slow");
        Sha256 good = publish("good");
        var begun = new CountDownLatch(1);
        var ends = new CountDownLatch(1);
        ArtifactCache cache = ArtifactCache.open(directory, digest -> {
            if (digest.equals(slow)) {
                begun.countDown();
                try {
                    ends.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
            return open(digest);
        });
        Thread waits = Thread.ofVirtual().start(() -> {
            try {
                cache.get(slow);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();

        assertThat(cache.together(new TreeMap<>(Map.of("m.onnx", good))).resolve("m.onnx")).hasContent("good");
        assertThat(cache.pin(good)).isNotNull();

        ends.countDown();
        waits.join();
        assertThat(cache.find(slow)).isPresent();
    }

    @Test
    void files_of_a_version_lie_beside_each_other_under_their_names_and_nothing_else_does() throws Exception {
        ArtifactCache cache = ArtifactCache.open(directory, this::open);
        cache.get(publish("another model"));
        var files = new TreeMap<>(Map.of("model.onnx", publish("a model"), "weights/part-1", publish("weights")));

        Path home = cache.together(files);

        try (Stream<Path> inside = Files.walk(home).filter(Files::isRegularFile)) {
            assertThat(inside.map(home::relativize).map(Path::toString)).containsExactlyInAnyOrder("model.onnx",
                    "weights/part-1");
        }
        assertThat(home.resolve("weights/part-1")).hasContent("weights");
        for (String name : List.of("../model.onnx", "/tmp/model.onnx", ".", "weights/../..")) {
            assertThatThrownBy(() -> cache.together(new TreeMap<>(Map.of(name, publish("a model")))))
                    .isInstanceOf(IOException.class).hasMessageContaining("plain name");
        }
        ArtifactCache.open(directory, this::open);
        assertThat(home).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"./agent, agent", "etc/../agent, agent", "link/../agent, etc/agent"})
    void the_path_of_the_agents_data_may_have_dots(String written, String meant) throws Exception {
        Files.createSymbolicLink(directory.resolve("link"), Files.createDirectories(directory.resolve("etc/althing")));
        Path data = Files.createDirectory(directory.resolve(meant));
        ArtifactCache cache = ArtifactCache.open(directory.resolve(written), this::open);

        Path home = cache.together(new TreeMap<>(Map.of("model.onnx", publish("a model"))));

        assertThat(home.resolve("model.onnx")).startsWith(data).hasContent("a model");
    }

    @Test
    void versions_with_the_same_files_do_not_take_them_from_each_other() throws Exception {
        ArtifactCache cache = ArtifactCache.open(directory, this::open);
        Sha256 model = publish("a model");
        var files = new TreeMap<>(Map.of("model.onnx", model));
        ArtifactCache.Pin first = cache.pin(model);
        ArtifactCache.Pin second = cache.pin(model);
        Path one = cache.together(files);
        Path other = cache.together(files);

        cache.discard(one, List.of(first));

        assertThat(one).doesNotExist();
        assertThat(other.resolve("model.onnx")).hasContent("a model");
        cache.discard(other, List.of(second));
        assertThat(cache.all()).isEmpty();
    }

    @Test
    void bytes_that_are_not_the_artifact_are_thrown_away() throws Exception {
        Sha256 digest = publish("a model");
        origin.put(digest, "another model".getBytes(StandardCharsets.UTF_8));
        ArtifactCache cache = ArtifactCache.open(directory, this::open);

        assertThatThrownBy(() -> cache.get(digest)).isInstanceOf(IOException.class)
                .hasMessageContaining(digest.value()).hasMessageContaining("thrown away");
        assertNothingLeft();
    }

    @Test
    void a_download_that_breaks_off_leaves_nothing() throws Exception {
        Sha256 digest = publish("a model");
        ArtifactCache cache = ArtifactCache.open(directory, wanted -> new InputStream() {
            private int sent;

            @Override
            public int read() throws IOException {
                if (sent++ < 3) {
                    return 'a';
                }
                throw new IOException("connection reset");
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                buffer[offset] = (byte) read();
                return 1;
            }
        });

        assertThatThrownBy(() -> cache.get(digest)).hasMessageContaining("connection reset");
        assertNothingLeft();
    }

    @Test
    void a_damaged_copy_is_fetched_again() throws Exception {
        Sha256 digest = publish("a model");
        ArtifactCache cache = ArtifactCache.open(directory, this::open);
        Files.writeString(cache.get(digest), "a mode1");

        assertThat(cache.get(digest)).hasContent("a model");
        assertThat(downloads).isEqualTo(2);
    }

    @Test
    void what_is_pinned_is_not_deleted_until_the_last_pin_is_closed() throws Exception {
        Sha256 digest = publish("a model");
        ArtifactCache cache = ArtifactCache.open(directory, this::open);
        Path file = cache.get(digest);
        ArtifactCache.Pin served = cache.pin(digest);
        ArtifactCache.Pin journal = cache.pin(digest);

        assertThat(cache.delete(digest)).isFalse();
        served.close();
        served.close();
        assertThat(cache.delete(digest)).isFalse();
        assertThat(file).exists();
        journal.close();
        assertThat(cache.delete(digest)).isTrue();
        assertThat(file).doesNotExist();
    }

    @Test
    void leftovers_of_a_killed_process_are_removed_when_the_cache_is_opened() throws Exception {
        Files.writeString(directory.resolve("0".repeat(64) + ".part"), "half");
        ArtifactCache.open(directory, this::open);
        assertNothingLeft();
    }

    private void assertNothingLeft() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).isEmpty();
        }
    }
}
