package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.RecordJson;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.Blob;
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
    void a_request_that_may_only_create_replaces_no_policy_of_a_region_and_no_key() {
        for (String path : List.of("/v1/policies/eu-west", "/v1/regions/eu-west/keys")) {
            Reply refused = creating().put(path, "{}");
            assertThat(refused.status()).as(refused.body()).isEqualTo(422);
            assertThat(refused.json().getString("field")).isEqualTo("If-None-Match");
        }
    }

    @Test
    void the_global_policy_is_replaced_only_at_the_revision_that_a_condition_names() {
        String path = "/v1/policies/global";
        String other = proposal(Papers.global(GlobalPolicy.OnSilence.KEEP));
        Reply first = creating().put(path, proposal(Papers.global()));
        assertThat(first.status()).as(first.body()).isEqualTo(200);
        assertThat(creating().put(path, other).status()).isEqualTo(412);

        Ask seen = region.as(Town.ADMIN).with("If-Match", first.etag());
        assertThat(seen.put(path, other).status()).isEqualTo(200);
        assertThat(seen.put(path, proposal(Papers.global())).status()).isEqualTo(412);
        assertThat(region.as(Town.ADMIN).put(path, proposal(Papers.global())).status()).isEqualTo(200);
    }

    private static String proposal(Command.ProposeGlobalPolicy command) {
        return new String(new RecordJson().write(Command.ProposeGlobalPolicy.class, command), StandardCharsets.UTF_8);
    }

    @Test
    void what_is_never_replaced_is_created_under_that_condition() {
        byte[] file = "weights".getBytes(StandardCharsets.UTF_8);
        assertThat(creating().post("/v1/models", "{\"model\": \"new\", \"owner\": \"olga\"}").status()).isEqualTo(201);
        assertThat(creating().send("PUT", "/v1/artifacts/" + Blob.of(file).digest(), BodyPublishers.ofByteArray(file))
                .status()).isEqualTo(201);
    }
}
