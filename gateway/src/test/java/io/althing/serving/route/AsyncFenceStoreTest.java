package io.althing.serving.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AsyncFenceStoreTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final MemoryFences disk = new MemoryFences();
    private final BlockingQueue<Runnable> retries = new LinkedBlockingQueue<>();

    private static FenceStore.Fence fence(String model, long index) {
        return new FenceStore.Fence(new ModelName(model), index, Optional.of(new VersionId("v1")));
    }

    @Test
    void a_slow_disk_is_waited_for_once_however_many_models_change() throws IOException {
        try (var fences = new AsyncFenceStore(disk, () -> disk.writes * Duration.ofSeconds(40).toNanos(),
                retries::add)) {
            assertThat(fences.remember(fence("digits", 1), MINUTE)).isTrue();
            fences.remember(fence("spam", 1));
            disk.hang();

            assertThat(fences.remember(fence("fraud", 1), MINUTE)).isFalse();
            disk.recover();
        }
    }

    @Test
    void a_full_disk_is_tried_again_without_a_new_target() throws Exception {
        try (var fences = new AsyncFenceStore(disk, System::nanoTime, retries::add)) {
            disk.full(true);
            assertThatThrownBy(() -> fences.remember(fence("digits", 2), MINUTE)).isInstanceOf(IOException.class);

            retries.take().run();
            Runnable third = retries.take();
            disk.full(false);
            third.run();

            disk.firstWrite.await();
            assertThat(disk.all()).containsExactly(fence("digits", 2));
        }
    }

    @Test
    void a_disk_that_returns_takes_all_that_waits_in_one_write() throws IOException {
        try (var fences = new AsyncFenceStore(disk)) {
            disk.hang();
            for (int index = 1; index <= 2; index++) {
                for (String model : new String[]{"digits", "spam", "fraud"}) {
                    fences.remember(fence(model, index), Duration.ZERO);
                }
            }
            disk.recover();
        }

        assertThat(disk.all()).containsExactlyInAnyOrder(fence("digits", 2), fence("spam", 2), fence("fraud", 2));
        assertThat(disk.writes).as("the write that hung, and one more").isLessThanOrEqualTo(2);
    }
}
