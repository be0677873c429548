package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Sha256;
import io.althing.resource.cluster.StateResource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tokens of a node's file. Everybody's is their own id. */
class RevokedTokensTest {
    private static final String NEW_ADMIN = "{\"holder\": \"ada\", \"roles\": [\"admin\"]}";
    private final List<FaultyStore> seen = new ArrayList<>();
    @AutoClose
    private final TestRegion region;

    RevokedTokensTest(@TempDir Path data) {
        region = TestRegion.closed(data, store -> {
            seen.add(new FaultyStore(store));
            return seen.getFirst();
        }, Settings.on("127.0.0.1", 0));
    }

    private static String path(String token) {
        return "/v1/tokens/" + Sha256.of(token);
    }

    private Reply revoke(String token, String query) {
        return region.as(Town.ADMIN).delete(path(token) + query);
    }

    @Test
    void an_initial_token_is_refused_for_good() {
        assertThat(revoke(Town.OPERATOR.id(), "").status()).isEqualTo(204);

        Reply refused = region.as(Town.OPERATOR).get("/v1/models");
        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.body()).contains("revoked", "tokens.json");
        assertThat(region.as(Town.ADMIN).put(path(Town.OPERATOR.id()), NEW_ADMIN).body()).contains("revoked for good");
        assertThat(region.as(Town.ADMIN).get("/v1/file-tokens").body()).containsOnlyOnce("revokedAt");
    }

    @Test
    void a_node_that_has_not_heard_of_it_gives_no_new_state() {
        seen.getFirst().fallBehind();
        region.propose(Town.ADMIN, new Command.RevokeToken(Sha256.of(Town.ADMIN.id()), Optional.of("adam")));

        assertThat(List.of(region.as(Town.ADMIN).get("/v1/models"), region.as(Town.ADMIN).get(StateResource.PATH)))
                .extracting(Reply::status).containsOnly(401);
    }

    @Test
    void the_last_admin_is_not_locked_out_by_accident() {
        region.as(Town.ADMIN).put(path("limited"), "{\"holder\": \"bo\", \"roles\": [\"admin\"], \"models\": [\"m\"]}");
        assertThat(revoke(Town.ADMIN.id(), "").body()).contains("last token of an admin");

        region.as(Town.ADMIN).put(path("next"), NEW_ADMIN);
        assertThat(revoke(Town.ADMIN.id(), "").status()).isEqualTo(204);
        assertThat(region.anyone().with("Authorization", "Bearer next").delete(path("next")).status()).isEqualTo(409);
    }

    @Test
    void an_agents_only_token_needs_force() {
        String agent = Town.agent(Town.EU).id();
        assertThat(revoke(agent, "").body()).contains("reaches eu-west");
        assertThat(revoke(agent, "?force=true").status()).isEqualTo(204);
        assertThat(region.as(Town.agent(Town.EU)).get("/v1/models").status()).isEqualTo(401);
    }

    @Test
    void a_token_that_the_node_does_not_know_is_revoked_only_with_its_holder() {
        assertThat(revoke("of a gateway", "").status()).isEqualTo(404);
        assertThat(revoke("of a gateway", "?holder=proxy-eu-west").status()).isEqualTo(204);
        assertThat(region.as(Town.agent(Town.EU)).get("/v1/revoked-tokens").body())
                .contains(Sha256.of("of a gateway").value());
    }
}
