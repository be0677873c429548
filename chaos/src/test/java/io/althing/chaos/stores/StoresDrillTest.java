package io.althing.chaos.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What ships keeps its promises in each schedule. With a bug planted: {@code MutantsTest}. */
class StoresDrillTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void stores_as_they_are_shipped_break_no_promise(StoresDrill drill) throws Exception {
        assumeThat(drill.missing()).as("what this machine lacks").isEmpty();
        assertThat(drill.run(directory, List.of())).isEmpty();
    }
}
