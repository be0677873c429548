package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Blob;
import io.althing.registry.Town;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CreateOnlyTest {
    @AutoClose
    private static TestRegion region;

    @BeforeAll
    static void start(@TempDir Path data) {
        region = TestRegion.start(data);
    }

    private static Ask creating() {
        return region.as(Town.ADMIN).with("If-None-Match", "*");
    }

    @Test
    void a_request_that_may_only_create_replaces_no_policy_and_no_key() {
        for (String path : List.of("/v1/policies/global", "/v1/policies/eu-west", "/v1/regions/eu-west/keys")) {
            Reply refused = creating().put(path, "{}");
            assertThat(refused.status()).as(refused.body()).isEqualTo(422);
            assertThat(refused.json().getString("field")).isEqualTo("If-None-Match");
        }
    }

    @Test
    void what_is_never_replaced_is_created_under_that_condition() {
        byte[] file = "weights".getBytes(StandardCharsets.UTF_8);
        assertThat(creating().post("/v1/models", "{\"model\": \"new\", \"owner\": \"olga\"}").status()).isEqualTo(201);
        assertThat(creating().send("PUT", "/v1/artifacts/" + Blob.of(file).digest(), BodyPublishers.ofByteArray(file))
                .status()).isEqualTo(201);
    }
}
