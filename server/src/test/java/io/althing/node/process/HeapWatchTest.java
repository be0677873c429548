package io.althing.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapWatchTest {
    private long heap = 100;
    private long needed = 100;
    private int collections;
    private final HeapWatch watch = new HeapWatch(100, () -> heap, () -> {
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

    @Test
    void a_heap_that_java_shrank_after_a_burst_is_watched_again() {
        heap = needed = 700;
        watch.check();
        heap = needed = 100;
        watch.check();

        heap = 105;
        watch.check();

        assertThat(heap).isEqualTo(100);
    }

    @Test
    void a_node_at_rest_returns_the_memory_of_a_burst_and_then_pauses_no_more() {
        heap = needed = 700;
        pass(200);
        needed = 100;
        pass(200);
        assertThat(heap).isEqualTo(100);

        collections = 0;
        pass(86_400);
        assertThat(collections).isZero();
    }

    @Test
    void a_heap_that_stays_needed_is_collected_ever_more_rarely() {
        heap = needed = 700;
        pass(86_400);

        assertThat(collections).isLessThan(15);
    }

    @Test
    void a_heap_that_grew_while_the_node_started_is_collected() {
        new HeapWatch(100, () -> 700, () -> collections++).check();

        assertThat(collections).isOne();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            watch.check();
        }
    }
}
