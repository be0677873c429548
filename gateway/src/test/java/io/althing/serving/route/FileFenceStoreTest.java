package io.althing.serving.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFenceStoreTest {
    private static final FenceStore.Fence SERVING = new FenceStore.Fence(new ModelName("digits"), 41,
            Optional.of(new VersionId("v1")));
    private static final FenceStore.Fence DISABLED = new FenceStore.Fence(new ModelName("spam"), 7, Optional.empty());

    @Test
    void what_it_remembers_is_there_when_the_file_is_opened_again(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("gateway/fences.json");
        FileFenceStore store = FileFenceStore.open(file);
        assertThat(store.all()).isEmpty();
        store.remember(new FenceStore.Fence(SERVING.model(), 40, Optional.empty()));
        store.remember(SERVING);
        store.remember(DISABLED);

        FileFenceStore again = FileFenceStore.open(file);

        assertThat(again.all()).containsExactlyInAnyOrder(SERVING, DISABLED);
        assertThat(again.find(SERVING.model())).contains(SERVING);
        assertThat(again.find(new ModelName("other"))).isEmpty();
    }

    @Test
    void among_many_models_a_change_is_appended_and_a_part_of_its_line_counts_for_nothing(@TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("fences");
        FileFenceStore store = FileFenceStore.open(file);
        store.rememberAll(IntStream.range(0, 100)
                .mapToObj(i -> new FenceStore.Fence(new ModelName("m" + i), i, Optional.empty())).toList());
        store.remember(DISABLED);
        byte[] before = Files.readAllBytes(file);
        List<FenceStore.Fence> earlier = store.all();
        store.remember(SERVING);
        byte[] after = Files.readAllBytes(file);

        assertThat(after).startsWith(before);
        assertThat(FileFenceStore.open(file).all()).isEqualTo(store.all());
        for (int length = before.length; length < after.length - 1; length += 7) {
            for (int size : new int[]{length, after.length}) {
                Files.write(file, Arrays.copyOf(Arrays.copyOf(after, length), size));
                FileFenceStore again = FileFenceStore.open(file);
                assertThat(again.all()).isEqualTo(earlier);
                again.remember(SERVING);
                assertThat(FileFenceStore.open(file).all()).isEqualTo(store.all());
            }
        }
        Files.writeString(file, new String(before, StandardCharsets.UTF_8) + "{\"dig\n{}\n");
        assertThatThrownBy(() -> FileFenceStore.open(file)).isInstanceOf(FileFenceStore.Damaged.class);
    }

    @Test
    void a_damaged_file_is_named_with_what_to_do(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("fences.json"), "{\"digits\": {\"highestIndex\": \"4");
        assertThatThrownBy(() -> FileFenceStore.open(file)).isInstanceOf(IOException.class)
                .hasMessageContaining("fences.json is damaged").hasMessageContaining("remove the file only when");
        Files.writeString(file, "{\"digits\": {\"stable\": \"v1\"}}");
        assertThatThrownBy(() -> FileFenceStore.open(file)).hasMessageContaining("highestIndex of 'digits'");
        Files.write(file, new byte[]{'{', (byte) 0xff, '}'});
        assertThatThrownBy(() -> FileFenceStore.open(file)).hasMessageContaining("fences.json is damaged");
    }

    @Test
    void an_emptied_file_is_damaged(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("fences.json"));
        assertThatThrownBy(() -> FileFenceStore.open(file)).hasMessageContaining("fences.json is damaged");
    }

    @Test
    void a_write_that_fails_leaves_the_earlier_memory(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("fences.json");
        FileFenceStore store = FileFenceStore.open(file);
        store.remember(DISABLED);
        Files.createDirectories(directory.resolve("fences.json.new").resolve("in the way"));

        assertThatThrownBy(() -> store.remember(SERVING)).isInstanceOf(IOException.class);
        assertThat(store.all()).containsExactly(DISABLED);
        assertThat(FileFenceStore.open(file).all()).containsExactly(DISABLED);
    }
}
