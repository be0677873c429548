package io.althing.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapWatchTest {
    private long heap = 100;
    private long needed = 100;
    private int collections;
    private final HeapWatch watch = new HeapWatch(() -> heap, () -> {
        collections++;
        heap = needed;
    });

    @Test
    void a_heap_that_grew_by_garbage_is_collected_each_time() {
        for (int i = 0; i < 3; i++) {
            heap += 5;
            watch.check();
        }

        assertThat(heap).isEqualTo(100);
    }

    @Test
    void a_heap_that_keeps_its_size_or_is_needed_costs_no_further_pauses() {
        watch.check();
        heap = 300;
        needed = 400;
        for (int i = 0; i < 3; i++) {
            watch.check();
        }

        assertThat(collections).isOne();
    }
}
