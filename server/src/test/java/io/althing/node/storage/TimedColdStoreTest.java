package io.althing.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.ColdStore;
import io.althing.time.Poll;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TimedColdStoreTest {
    private static final byte[] BUNDLE = {1, 2, 3};

    private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final ColdStore mount = new ColdStore() {
        @Override
        public Optional<byte[]> read(String path) throws IOException {
            if (path.equals("closed")) {
                throw new AccessDeniedException(path);
            }
            reads.incrementAndGet();
            return Optional.of(answer.join());
        }

        @Override
        public void write(String path, byte[] bytes) {
            answer.complete(bytes);
        }
    };

    @Test
    void a_mount_that_hangs_holds_no_reader_for_long_and_is_read_again_when_it_answers() throws Exception {
        var store = new TimedColdStore(mount, Duration.ofMillis(300));
        for (int i = 0; i < 30; i++) {
            assertThatThrownBy(() -> store.read("tile/entries/000")).isInstanceOf(IOException.class)
                    .hasMessageContaining("tile/entries/000");
        }
        assertThat(reads).hasValueLessThan(2);

        answer.complete(BUNDLE);
        assertThat(Poll.every(Duration.ofMillis(1)).atMost(Duration.ofMinutes(1))
                .until(() -> answers(store))).isTrue();
    }

    private static boolean answers(ColdStore store) {
        try {
            return store.read("tile/entries/001").isPresent();
        } catch (IOException notYet) {
            return false;
        }
    }

    @Test
    void a_store_that_answers_keeps_its_bytes_and_its_faults() throws IOException {
        var store = new TimedColdStore(mount, Duration.ofSeconds(10));
        store.write("tile/entries/000", BUNDLE);
        assertThatThrownBy(() -> store.read("closed")).isInstanceOf(AccessDeniedException.class);
        assertThat(store.read("tile/entries/000")).contains(BUNDLE);
    }
}
