package io.althing.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.StateCodec;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.catalog.Tag;
import io.althing.registry.values.ModelName;
import io.althing.store.kv.MemoryKeyValue;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GroupSizesTest {
    private final GroupSizes sizes = new GroupSizes();

    @Test
    void a_batch_says_of_each_group_what_its_keys_say() {
        var random = new Random(1);
        var store = new MemoryKeyValue();
        var codec = new StateCodec();
        var cache = new RowCache();
        for (int batches = 0; batches < 200; batches++) {
            var batch = new BatchState(store, codec, new DecodedRows(codec), cache, sizes);
            for (int i = 0; i < 5; i++) {
                var tag = new Tag(new ModelName("m".repeat(1 + random.nextInt(3))), "k" + random.nextInt(12), "", 1);
                EncodedRow.of(batch, new StateDelta.Change<>(Table.TAGS, Table.key(tag.model(), tag.key()),
                        Optional.of(tag).filter(_ -> random.nextBoolean()))).write(batch);
                int rows = random.nextInt(12);
                assertThat(batch.exceeds(Table.TAGS, "mm", rows))
                        .isEqualTo(batch.all(Table.TAGS, "mm/").size() > rows);
            }
            store.write(batch.toWriteSet());
            batch.remember();
        }
    }

    @Test
    void a_group_far_from_its_quota_is_counted_once() {
        assertThat(sizes.exceeds(Table.TAGS, "m", 100, () -> 10)).isFalse();
        for (int i = 0; i < 90; i++) {
            sizes.written(Table.TAGS, "m/" + i);
        }

        assertThat(sizes.exceeds(Table.TAGS, "m", 100, () -> {
            throw new AssertionError("counted again");
        })).isFalse();
    }
}
