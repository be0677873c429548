package io.althing.artifacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Sha256;
import io.althing.resource.TestRegion;
import io.althing.web.Peers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArtifactStoreTest {
    private static final byte[] BYTES = "a model".getBytes(StandardCharsets.UTF_8);
    private static final Sha256 DIGEST = Blob.of(BYTES).digest();

    @TempDir
    private Path directory;
    private final AtomicLong free = new AtomicLong(1L << 40);
    private ArtifactStore store;

    @BeforeEach
    void open() throws IOException {
        store = new ArtifactStore(directory, new ArtifactStore.Limits(100L << 20, 1000), free::get);
    }

    private void put(Sha256 digest, byte[] bytes) throws IOException {
        try (Upload upload = store.begin(digest, bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes));
            upload.commit();
        }
    }

    private static void fails(ArtifactFailure.Reason reason, ThrowingCallable act) {
        assertThatThrownBy(act).isInstanceOfSatisfying(ArtifactFailure.class,
                failure -> assertThat(failure.reason()).isEqualTo(reason));
    }

    private long filesOnDisk() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).count();
        }
    }

    @Test
    void what_was_committed_is_found_whole() throws IOException {
        put(DIGEST, BYTES);
        assertThat(store.find(DIGEST)).hasValueSatisfying(path -> assertThat(path).hasBinaryContent(BYTES));
        assertThat(filesOnDisk()).isEqualTo(1);
    }

    @Test
    void bytes_of_another_digest_leave_nothing() throws IOException {
        fails(ArtifactFailure.Reason.WRONG_DIGEST, () -> put(new Sha256("0".repeat(64)), BYTES));
        assertThat(filesOnDisk()).isZero();
    }

    @Test
    void too_many_bytes_are_refused_when_announced_and_when_they_come_unannounced() throws IOException {
        fails(ArtifactFailure.Reason.TOO_LARGE, () -> store.begin(DIGEST, 200L << 20));
        fails(ArtifactFailure.Reason.TOO_LARGE, () -> {
            try (Upload upload = store.begin(DIGEST, 0)) {
                for (int i = 0; i < 101; i++) {
                    upload.write(ByteBuffer.allocate(1 << 20));
                }
            }
        });
        assertThat(filesOnDisk()).isZero();
    }

    @Test
    void a_full_disk_is_noticed_before_and_during_an_upload() throws IOException {
        free.set(1000);
        fails(ArtifactFailure.Reason.DISK_FULL, () -> put(DIGEST, BYTES));
        free.set(1L << 40);
        fails(ArtifactFailure.Reason.DISK_FULL, () -> {
            try (Upload upload = store.begin(DIGEST, 0)) {
                free.set(0);
                upload.write(ByteBuffer.allocate(9 << 20));
            }
        });
        assertThat(filesOnDisk()).isZero();
    }

    @Test
    void what_never_finished_is_swept_away_at_the_next_start() throws IOException {
        Upload upload = store.begin(DIGEST, 0);
        upload.write(ByteBuffer.wrap(BYTES));
        assertThat(filesOnDisk()).isEqualTo(1);
        open();
        assertThat(filesOnDisk()).isZero();
        assertThat(store.find(DIGEST)).isEmpty();
    }

    @Test
    void the_deletion_of_an_empty_file_is_reported_with_its_caller() throws IOException {
        Sha256 empty = Blob.of(new byte[0]).digest();
        put(empty, new byte[0]);
        List<String> told = new ArrayList<>();
        store.onSwept((digest, caller) -> told.add(digest + " " + caller.orElseThrow()));

        store.sweep(Set.of(), Instant.now().plusSeconds(3600), Optional.of("adam"));

        assertThat(told).containsExactly(empty + " adam");
    }

    @Test
    void stray_files_are_passed_over() throws IOException {
        put(DIGEST, BYTES);
        Files.writeString(directory.resolve(".DS_Store"), "x");
        Files.createDirectories(directory.resolve("incoming/lost+found/x"));
        open();
        assertThat(store.sweep(Set.of(), Instant.now().plusSeconds(3600))).isEqualTo(BYTES.length);
        assertThat(directory.resolve(".DS_Store")).exists();
    }

    @Test
    void only_what_nobody_names_and_nobody_asked_about_since_is_swept_away() throws IOException {
        byte[] other = "another model".getBytes(StandardCharsets.UTF_8);
        Sha256 otherDigest = Blob.of(other).digest();
        put(DIGEST, BYTES);
        put(otherDigest, other);
        assertThat(store.sweep(Set.of(), Instant.now().minusSeconds(3600))).isZero();
        Instant later = Instant.now().plusSeconds(3600);
        assertThat(store.sweep(Set.of(DIGEST), later)).isEqualTo(other.length);
        assertThat(store.find(DIGEST)).isPresent();
        assertThat(store.find(otherDigest)).isEmpty();
        Files.setLastModifiedTime(directory.resolve(DIGEST.value()), FileTime.from(Instant.EPOCH));
        assertThat(store.findToName(DIGEST)).isPresent();
        assertThat(store.sweep(Set.of(), Instant.now().minusSeconds(3600))).isZero();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_file_that_gives_a_read_error_is_set_aside_until_an_intact_one_comes() throws IOException {
        Files.createSymbolicLink(directory.resolve(DIGEST.value()), Path.of("/proc/self/mem")); // fails for root, too
        new Scrub(store, InstantSource.system(), () -> {}).run();
        assertThat(store.held()).isEmpty();
        assertThat(directory.resolve(DIGEST + ".damaged")).isSymbolicLink();
        put(DIGEST, BYTES);
        assertThat(filesOnDisk()).isEqualTo(1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_file_comes_back_once_its_read_error_has_passed(@TempDir Path disk) throws IOException {
        Path sector = Files.createSymbolicLink(disk.resolve("sector"), Path.of("/proc/self/mem"));
        Files.createSymbolicLink(directory.resolve(DIGEST.value()), sector);
        var scrub = new Scrub(store, InstantSource.system(), () -> {});
        scrub.run();
        scrub.run();
        assertThat(store.held()).isEmpty();
        Files.delete(sector);
        Files.write(sector, BYTES);
        scrub.run();
        assertThat(store.held()).containsExactly(DIGEST);
        assertThat(filesOnDisk()).isEqualTo(1);
    }

    @Test
    void a_damaged_file_is_swept_away_once_nobody_names_it() throws IOException {
        Files.writeString(directory.resolve(DIGEST.value()), "rot");
        new Scrub(store, InstantSource.system(), () -> {}).run();
        Instant later = Instant.now().plusSeconds(3600);
        assertThat(store.sweep(Set.of(DIGEST), later)).isZero();
        assertThat(store.sweep(Set.of(), later)).isEqualTo(3);
        assertThat(filesOnDisk()).isZero();
    }

    private void resume(int offset) throws IOException {
        try (Upload upload = store.resume(DIGEST, offset, 0)) {
            upload.write(ByteBuffer.wrap(BYTES, offset, BYTES.length - offset));
            upload.commit();
        }
    }

    private void breakOff(byte[] beginning) throws IOException {
        try (Upload upload = store.resume(DIGEST, 0, 0)) {
            upload.write(ByteBuffer.wrap(beginning, 0, 3));
        }
    }

    @Test
    void an_upload_resumes_after_a_restart_but_not_behind_a_gap() throws IOException {
        breakOff(BYTES);
        open();
        fails(ArtifactFailure.Reason.WRONG_OFFSET, () -> resume(4));
        assertThat(store.uploaded(DIGEST)).isEqualTo(3);
        resume(3);
        assertThat(store.file(DIGEST)).hasBinaryContent(BYTES);
        assertThat(filesOnDisk()).isEqualTo(1);
    }

    @Test
    void an_upload_that_was_taken_over_cannot_change_the_file() throws IOException {
        try (Upload stale = store.resume(DIGEST, 0, 0)) {
            stale.write(ByteBuffer.wrap(BYTES, 0, 3));
            resume(2);
            fails(ArtifactFailure.Reason.WRONG_OFFSET, () -> stale.write(ByteBuffer.allocate(2)));
        }
        assertThat(store.file(DIGEST)).hasBinaryContent(BYTES);
    }

    @Test
    void a_wrong_or_abandoned_beginning_is_deleted() throws IOException {
        breakOff(new byte[3]);
        fails(ArtifactFailure.Reason.WRONG_DIGEST, () -> resume(3));
        assertThat(filesOnDisk()).isZero();
        breakOff(BYTES);
        store.sweep(Set.of(), Instant.now().minusSeconds(60));
        assertThat(store.uploaded(DIGEST)).isEqualTo(3);
        store.sweep(Set.of(), Instant.now().plusSeconds(60));
        assertThat(filesOnDisk()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 7})
    void a_copy_takes_only_the_rest_from_the_next_node(int came, @TempDir Path other) throws Exception {
        try (Upload broken = store.incoming().resume(store, DIGEST, Upload.Kind.FROM_NODE)) {
            broken.write(ByteBuffer.wrap(BYTES, 0, came));
        }
        try (var source = TestRegion.start(other)) {
            Files.writeString(source.artifacts().file(DIGEST), "???odel");
            Peers peers = Peers.none().at(() -> List.of(source.base()));
            Duration ample = Duration.ofSeconds(20);
            assertThat(new ArtifactSources(peers.client(ample), peers, ample).fetch(store,
                    new Artifact("a", "b", DIGEST, 0))).isTrue();
        }
        assertThat(store.file(DIGEST)).hasBinaryContent(BYTES);
    }
}
