package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReferencesTest {
    private static final String VERSIONS = "/v1/models/digits/versions";
    private static final String FILE = """
            "artifacts": [{"name": "model", "format": "%s", "digest": "%s", "size": 1}]""";

    private static String file(String format) {
        return FILE.formatted(format, "a".repeat(64));
    }

    @Test
    void a_version_is_a_reference_or_has_files_and_only_models_of_tensors_must_name_them(@TempDir Path data) {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0))) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            var olga = region.as(Town.OPERATOR);

            assertThat(olga.post(VERSIONS, "{\"version\": \"v1\", \"reference\": \"team/llm:7\"}").body())
                    .contains("\"ready\":true", "\"source\":\"team/llm:7\"");
            assertThat(olga.post(VERSIONS, "{\"version\": \"v2\", " + file("gguf") + "}").status()).isEqualTo(201);

            assertThat(olga.post(VERSIONS, "{\"version\": \"v3\", " + file("onnx") + "}").body())
                    .contains("name at least one input and one output");
            assertThat(olga.post(VERSIONS, "{\"version\": \"v3\", \"reference\": \"x\", " + file("gguf") + "}").body())
                    .contains("not both");
            assertThat(olga.post(VERSIONS, "{\"version\": \"v3\", \"reference\": \" \"}").body()).contains("is empty");
            assertThat(olga.post(VERSIONS, "{\"version\": \"v3\"}").body()).contains("at least one artifact");
        }
    }
}
