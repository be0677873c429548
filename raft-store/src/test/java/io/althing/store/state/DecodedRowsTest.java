package io.althing.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.codec.Codecs;
import io.althing.codec.StateCodec;
import io.althing.registry.Clock;
import io.althing.registry.Table;
import io.althing.registry.values.Blob;
import io.althing.store.kv.KeyValueFault;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DecodedRowsTest {
    private static final StateCodec CODEC = Codecs.create().states();

    private final DecodedRows rows = new DecodedRows(CODEC);

    private Blob blob(String key, Blob row) {
        rows.decoded(Table.BLOBS, key, CODEC.encode(Table.BLOBS, row));
        rows.decoded(Table.BLOBS, key, CODEC.encode(Table.BLOBS, row));
        return rows.decoded(Table.BLOBS, key, CODEC.encode(Table.BLOBS, row));
    }

    @Test
    void bytes_that_were_read_often_are_not_decoded_again_and_others_are() {
        Blob first = blob("a", Blob.of(new byte[]{1}));

        assertThat(blob("a", Blob.of(new byte[]{1}))).isSameAs(first);
        assertThat(blob("a", Blob.of(new byte[]{2}))).isEqualTo(Blob.of(new byte[]{2}));
        assertThat(blob("a", Blob.of(new byte[]{1}))).as("as an older view of the store has it").isEqualTo(first);
    }

    @Test
    void rows_of_two_tables_under_one_key_stay_apart() {
        byte[] clock = CODEC.encode(Table.CLOCK, Clock.start());
        rows.decoded(Table.CLOCK, Table.ONLY, clock);
        rows.decoded(Table.CLOCK, Table.ONLY, clock);
        rows.decoded(Table.CLOCK, Table.ONLY, clock);

        assertThatThrownBy(() -> rows.decoded(Table.BLOBS, Table.ONLY, clock))
                .isInstanceOf(KeyValueFault.Unreadable.class);
        assertThatThrownBy(() -> rows.decoded(Table.CLOCK, Table.ONLY, "{".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(KeyValueFault.Unreadable.class);
    }

    @Test
    void many_long_rows_do_not_fill_the_memory() {
        for (int i = 0; i < 1_000; i++) {
            blob("row-" + i, Blob.of(new byte[10_000]));
        }
        int full = rows.size();
        blob("long", Blob.of(new byte[100_000]));

        assertThat(full).isBetween(3 << 20, 4 << 20);
        assertThat(rows.size()).isEqualTo(full);
    }
}
