package io.althing.cli.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code --lineage} with files as scripts write them. */
class LineageOptionsTest {
    @TempDir
    Path directory = Path.of("");

    private JsonNode read(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("lineage.json"), text);
        return CommandLine.populateCommand(new LineageOptions(), "--lineage", file.toString()).json();
    }

    @Test
    void a_lineage_may_hold_nan_null_numbers_and_line_ends() throws IOException {
        assertThat(
                read("""
                        {"parent": null, "base": NaN, "run": 1799150000.25, "trainer": 4711, "code": "4f2a\\n", "parameters": {"missing": NaN}}"""))
                .hasToString("""
                        {"run":"1799150000.25","trainer":"4711","code":"4f2a","parameters":{"missing":"NaN"}}""");
    }

    @Test
    void a_run_that_a_table_has_made_a_float_gets_a_warning() throws IOException {
        Path file = Files.writeString(directory.resolve("lineage.json"),
                "{\"run\": 7.0, \"trainer\": 7, \"code\": \"7.0\"}");

        assertThat(CommandLine.populateCommand(new LineageOptions(), "--lineage", file.toString()).warnings())
                .singleElement().asString().contains("run is the float 7.0");
    }

    @Test
    void a_small_number_keeps_its_digits() throws IOException {
        JsonNode lineage = read("""
                {"parameters": {"rate": 0.0001, "decay": 1.0, "betas": [0.9, 0.0005]}}""");

        assertThat(lineage.path("parameters").valueStream().map(JsonNode::asText)).containsExactly("0.0001", "1.0",
                "[0.9,0.0005]");
    }
}
