package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Command;
import io.althing.registry.RolloutId;
import io.althing.registry.Town;
import io.althing.registry.VersionId;
import io.althing.resource.TestRegion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyModelsAndVersionsTest {
    private static final RolloutId FIRST = new RolloutId("01JDEMXAMP0000000000000000");

    @AutoClose
    private TestRegion region;

    @BeforeEach
    void serveV1(@TempDir Path data) {
        region = TestRegion.start(data);
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.register(region, Town.V1);
        region.propose(Town.OPERATOR, new Command.RequestRollout(FIRST, Town.DIGITS, Town.V1, List.of(Town.AP), ""));
        Moves.moved(region, FIRST.value(), Town.AP, 0);
    }

    private String page(String path) throws IOException {
        try (InputStream in = region.base().resolve(path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void the_version_that_is_served_stays_on_its_models_page_however_many_follow() throws IOException {
        for (int i = 0; i <= 50; i++) {
            region.propose(Town.OPERATOR, Town.version(new VersionId("nightly-" + i)));
        }
        assertThat(page("/console/models/digits")).doesNotContain("<b>nightly-0</b>")
                .containsSubsequence("<b>nightly-50</b>", "<b>nightly-1</b>", "<b>v1</b>", ">Roll back<", ">ap-south<");
    }

    @Test
    void lists_of_what_happened_to_all_models_name_the_model_once() throws IOException {
        for (String path : List.of("/", "/console/audit")) {
            assertThat(page(path)).contains(">digits: ap-south serves v1<", ">digits: ap-south promoted<",
                    ">digits v1 registered<", ">the cluster was formed<");
        }
    }
}
