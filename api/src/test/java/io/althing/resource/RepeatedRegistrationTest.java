package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepeatedRegistrationTest {
    private static final String V1 = """
            {"version": "v1", "artifacts": [{"name": "model.onnx", "format": "onnx", "digest": "%s", "size": 1}], "metrics": {"auc": "0.50"},
             "ioSchema": {"inputs": [{"name": "x", "datatype": "FP32", "shape": [1]}], "outputs": [{"name": "y", "datatype": "FP32", "shape": [1]}]}}"""
            .formatted("a".repeat(64));

    @Test
    void it_is_not_answered_with_other_files_that_have_taken_the_name(@TempDir Path data) {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0))) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            var job = region.as(Town.OPERATOR).with("Idempotency-Key", "job-1");
            assertThat(job.post("/v1/models/digits/versions", V1).status()).isEqualTo(201);
            assertThat(job.post("/v1/models/digits/versions", V1).status()).isEqualTo(201);

            region.propose(Town.OPERATOR, new CatalogCommand.DeleteVersion(Town.DIGITS, Town.V1, ""));
            region.propose(Town.OPERATOR, Town.version(Town.V1));

            assertThat(job.post("/v1/models/digits/versions", V1).body()).contains("removed-since");
        }
    }
}
