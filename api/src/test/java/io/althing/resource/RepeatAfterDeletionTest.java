package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Sha256;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepeatAfterDeletionTest {
    private static final String ALIAS = "/v1/models/digits/aliases/champion";
    private static final String TOKEN = "/v1/tokens/" + Sha256.of("secret");
    private static final String VERSION = "{\"version\": \"v1\"}";
    private static final String HOLDER = "{\"holder\": \"ada\", \"roles\": [\"operator\"], \"models\": [\"digits\"]}";

    @Test
    void an_alias_or_token_that_is_put_again_under_its_key_gets_the_first_answer_and_stays_deleted(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            region.propose(Town.OPERATOR, Town.version(Town.V1));
            List.of(Town.AP, Town.EU).forEach(place -> region.propose(Town.node(place),
                    new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, place)));
            Ask admin = region.as(Town.ADMIN);
            Ask naming = admin.with("Idempotency-Key", "alias").with("If-Match", "\"0\"");
            Ask issuing = admin.with("Idempotency-Key", "token");
            Reply alias = naming.put(ALIAS, VERSION);
            Reply token = issuing.put(TOKEN, HOLDER);
            assertThat(admin.with("If-Match", alias.etag()).delete(ALIAS).status()).isEqualTo(204);
            assertThat(admin.delete(TOKEN).status()).isEqualTo(204);

            assertSame(naming.put(ALIAS, VERSION), alias);
            assertSame(issuing.put(TOKEN, HOLDER), token);

            assertThat(admin.get(ALIAS).status()).isEqualTo(404);
            assertThat(admin.get("/v1/tokens").body()).doesNotContain("holder");
        }
    }

    private static void assertSame(Reply again, Reply first) {
        assertThat(again.status()).as(again.body()).isEqualTo(first.status());
        assertThat(again.body()).isEqualTo(first.body());
        assertThat(again.etag()).isEqualTo(first.etag());
    }
}
