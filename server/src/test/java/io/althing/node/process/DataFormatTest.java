package io.althing.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.codec.Codecs;
import io.althing.node.NodeMain;
import io.althing.rocks.RocksKeyValue;
import io.althing.store.kv.WriteSet;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFormatTest {
    private final Path data;

    DataFormatTest(@TempDir Path data) {
        this.data = data;
    }

    private Map<String, String> files() throws IOException {
        var files = new TreeMap<String, String>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(data.relativize(file).toString(),
                        Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    @Test
    void data_without_a_mark_are_of_the_first_format_and_get_one() throws Exception {
        DataFormat found = DataFormat.of(data, 1);
        found.requireState(Codecs.create());
        assertThat(files()).isEmpty();

        found.mark();

        assertThat(data.resolve("format")).content().startsWith("format 1\nwritten by althing ");
        assertThat(DataFormat.of(data, 1).found()).isEqualTo(1);
        assertThat(DataFormat.of(data, 7).found()).isEqualTo(1);
    }

    @Test
    void an_older_build_refuses_newer_data_and_names_the_build_that_wrote_them() throws Exception {
        Files.writeString(data.resolve("format"),
                "format 2\nwritten by althing 7.1.0\nand whatever a later build adds\n");
        Map<String, String> before = files();

        assertThatThrownBy(() -> DataFormat.of(data, 1)).isInstanceOf(OtherBuildException.class)
                .hasMessageContaining("have format 2, written by althing 7.1.0; this build, " + Build.NAME)
                .hasMessageContaining("Start althing 7.1.0, or a newer build, on the same data");
        assertThat(files()).isEqualTo(before);
        assertThat(NodeMain.exitFor(new OtherBuildException(""))).isEqualTo(ProcessExit.BUILD_TOO_OLD);
    }

    @Test
    void a_mark_that_was_written_by_hand_is_read_however_the_editor_saved_it() throws Exception {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
            for (String mark : List.of("format 12", "format 12\r\n", "format 12 \n")) {
                Files.writeString(data.resolve("format"), mark, charset);
                assertThat(DataFormat.of(data, 12).found()).isEqualTo(12);
            }
        }
        Files.writeString(data.resolve("format"), "\uFEFFformat 12");
        assertThat(DataFormat.of(data, 12).found()).isEqualTo(12);
    }

    @Test
    void a_mark_that_says_nothing_is_refused() throws Exception {
        Files.writeString(data.resolve("format"), "");
        assertThatThrownBy(() -> DataFormat.of(data, 1)).isInstanceOf(OtherBuildException.class)
                .hasMessageContaining("does not say which format");
    }

    /** Regions had one key, and policy sets were called epochs. */
    @Test
    void data_from_before_the_first_format_are_refused_before_anything_is_written() throws Exception {
        assertRefused("region\0us-east",
                "{\"absent\":false,\"paused\":false,\"publicKey\":\"AA==\",\"region\":\"us-east\",\"revision\":1}",
                "region us-east has no list of keys");
        assertRefused("epoch\u00001", "{}", "it has a table 'epoch'");
        assertRefused("global-policy\u00000", "{\"policy\":{}}", "a row of table 'global-policy' cannot be read");
    }

    private void assertRefused(String key, String row, String why) throws Exception {
        Path state = data.resolve("state/state-" + files().size());
        Files.createDirectories(state.getParent());
        Files.writeString(data.resolve("state/CURRENT"), state.getFileName() + "\n");
        try (var values = RocksKeyValue.open(state)) {
            values.write(new WriteSet().put(("s" + key).getBytes(StandardCharsets.UTF_8),
                    row.getBytes(StandardCharsets.UTF_8)));
        }
        Map<String, String> before = files();

        assertThatThrownBy(() -> DataFormat.of(data, 1).requireState(Codecs.create()))
                .isInstanceOf(OtherBuildException.class).hasMessageContaining(why)
                .hasMessageContaining("Nothing was changed: the build that wrote them goes on with them");
        assertThat(files()).isEqualTo(before);
    }
}
