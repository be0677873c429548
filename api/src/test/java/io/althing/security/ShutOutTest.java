package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.Town;
import io.althing.registry.values.Actor;
import io.althing.resource.TestRegion;
import io.althing.security.Authenticator.Judgement;
import io.althing.web.Http;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node's API does with the tokens of people whom the identity provider has shut out. */
class ShutOutTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final AtomicInteger userinfo = new AtomicInteger(200);
    private final HttpClient http = Http.client();
    private volatile String challenge = "Bearer";
    private ECKey key;
    private HttpServer provider;
    private String issuer;
    private TestRegion region;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        key = new ECKeyGenerator(Curve.P_256).generate();
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        publish("/keys", () -> 200, new JWKSet(key.toPublicJWK()).toString());
        publish("/userinfo", userinfo::get, "{}");
        publish("/.well-known/openid-configuration", () -> 200,
                "{\"jwks_uri\": \"" + issuer + "/keys\", \"userinfo_endpoint\": \"/userinfo\"}");
        provider.start();
        var openId = new OpenId(new OpenId.Settings(URI.create(issuer), "althing", Optional.empty(),
                Optional.empty(), Map.of(Actor.Role.OPERATOR, List.of("sre"))), http, now::get);
        Optional<String> first = Optional.of(bearer(key, "first"));
        RaftTestCluster.await("the identity provider was heard", () -> {
            openId.refresh();
            return openId.authenticate(first) instanceof Judgement.Known;
        });
        region = TestRegion.withSignOn(data, openId);
    }

    @AfterEach
    void stop() {
        region.close();
        http.close();
        provider.stop(0);
    }

    private String bearer(ECKey signer, String who) throws Exception {
        var token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(signer.getKeyID()).build(),
                new JWTClaimsSet.Builder().issuer(issuer).audience("althing").subject(who).claim("scope", "openid")
                        .claim("groups", List.of("sre"))
                        .expirationTime(Date.from(Instant.now().plus(Duration.ofDays(1)))).build());
        token.sign(new ECDSASigner(signer));
        return "Bearer " + token.serialize();
    }

    private void publish(String path, IntSupplier status, String json) {
        provider.createContext(path, exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("WWW-Authenticate", challenge);
                exchange.sendResponseHeaders(status.getAsInt(), 0);
                exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    private void refuse(String description) {
        challenge = "Bearer realm=\"town\", error=\"invalid_token\", error_description=\"" + description + "\"";
        userinfo.set(401);
    }

    private int create(String bearer, String model) {
        return region.anyone().with("Authorization", bearer).post("/v1/models", "{\"model\": \"" + model + "\"}")
                .status();
    }

    private String read(String bearer) {
        return region.anyone().with("Authorization", bearer).get("/v1/models").body();
    }

    @Test
    void a_token_that_is_new_to_the_node_or_was_not_used_for_hours_makes_no_last_change() throws Exception {
        String ada = bearer(key, "ada");
        assertThat(create(ada, "in-time")).isEqualTo(201);
        assertThat(read(bearer(new ECKeyGenerator(Curve.P_256).keyID("new").generate(), "ada")))
                .contains("\"rule\":\"key-awaited\"");
        userinfo.set(503);
        assertThat(create(bearer(key, "bob"), "in-an-outage")).isEqualTo(201);

        userinfo.set(401);
        now.updateAndGet(at -> at.plus(Duration.ofHours(8)));

        assertThat(create(ada, "too-late")).isEqualTo(401);
        assertThat(create(bearer(key, "eve"), "too-late")).isEqualTo(401);
        assertThat(region.as(Town.ADMIN).get("/v1/models/too-late").status()).isEqualTo(404);
    }

    @Test
    void a_lightweight_token_of_keycloak_is_good_until_its_session_ends() throws Exception {
        String ada = bearer(key, "ada");
        refuse("Lightweight access token not allowed for userinfo endpoint");
        assertThat(create(ada, "in-time")).isEqualTo(201);
        now.updateAndGet(at -> at.plus(Duration.ofMinutes(1)));
        assertThat(create(ada, "still-in-time")).isEqualTo(201);

        refuse("user_session_not_found");
        now.updateAndGet(at -> at.plus(Duration.ofMinutes(1)));

        assertThat(create(ada, "too-late")).isEqualTo(401);
    }

    @Test
    void whoever_is_shut_out_is_told_the_providers_reason_unless_that_repeats_the_token() throws Exception {
        String ada = bearer(key, "ada");
        refuse("User disabled");
        assertThat(create(ada, "of-ada")).isEqualTo(401);
        assertThat(read(ada)).contains("(it says: User disabled)");

        String eve = bearer(key, "eve");
        refuse("Invalid: " + eve);
        assertThat(create(eve, "of-eve")).isEqualTo(401);
        assertThat(read(eve)).contains("any more; sign in again");
    }
}
