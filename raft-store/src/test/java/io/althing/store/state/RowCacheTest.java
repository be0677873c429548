package io.althing.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Table;
import io.althing.registry.values.Blob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RowCacheTest {
    private final RowCache cache = new RowCache();
    private final List<String> loaded = new ArrayList<>();

    private void read(String key, int length) {
        for (int time = 0; time < 3; time++) {
            cache.get(Table.BLOBS, key, () -> {
                loaded.add(key);
                return Optional.of(new byte[length]);
            }, Blob::of);
        }
    }

    @Test
    void a_few_long_rows_do_not_fill_the_heap() {
        for (int i = 0; i < 100; i++) {
            read("row-" + i, 100_000);
        }
        loaded.clear();

        read("row-99", 100_000);
        read("row-0", 100_000);

        assertThat(loaded).containsOnly("row-0");
    }

    @Test
    void a_row_that_changes_often_does_not_push_out_the_others() {
        read("quiet", 10);
        read("busy", 10);
        loaded.clear();
        for (int i = 0; i < 100; i++) {
            byte[] stored = new byte[100_000];
            cache.put(RowCache.Slot.of(Table.BLOBS, "busy"),
                    new RowCache.Row(Optional.of(Blob.of(stored)), Optional.of(stored)));
        }

        read("quiet", 10);

        assertThat(loaded).isEmpty();
    }
}
