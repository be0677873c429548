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
import io.althing.registry.Actor;
import io.althing.registry.Town;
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
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node's API does with the tokens of people whom the identity provider has shut out. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ShutOutTest {
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final AtomicInteger userinfo = new AtomicInteger(200);

    private static String bearer(ECKey key, String issuer, String who) throws Exception {
        var token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder().issuer(issuer).audience("althing").subject(who).claim("scope", "openid")
                        .claim("groups", List.of("sre"))
                        .expirationTime(Date.from(Instant.now().plus(Duration.ofDays(1)))).build());
        token.sign(new ECDSASigner(key));
        return "Bearer " + token.serialize();
    }

    private static void publish(HttpServer server, String path, IntSupplier status, String json) {
        server.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status.getAsInt(), 0);
                exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    private static int create(TestRegion region, String bearer, String model) {
        return region.anyone().with("Authorization", bearer).post("/v1/models", "{\"model\": \"" + model + "\"}")
                .status();
    }

    @Test
    void a_token_that_is_new_to_the_node_or_was_not_used_for_hours_makes_no_last_change(@TempDir Path data)
            throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_256).generate();
        HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
        publish(provider, "/keys", () -> 200, new JWKSet(key.toPublicJWK()).toString());
        publish(provider, "/userinfo", userinfo::get, "{}");
        publish(provider, "/.well-known/openid-configuration", () -> 200,
                "{\"jwks_uri\": \"" + issuer + "/keys\", \"userinfo_endpoint\": \"/userinfo\"}");
        provider.start();
        try (HttpClient http = Http.client()) {
            var openId = new OpenId(new OpenId.Settings(URI.create(issuer), "althing", Optional.empty(),
                    Optional.empty(), Map.of(Actor.Role.OPERATOR, List.of("sre"))), http, now::get);
            Optional<String> first = Optional.of(bearer(key, issuer, "first"));
            RaftTestCluster.await("the identity provider was heard", () -> {
                openId.refresh();
                return openId.judge(first) instanceof Judgement.Known;
            });
            try (var region = TestRegion.withSignOn(data, openId)) {
                String ada = bearer(key, issuer, "ada");
                assertThat(create(region, ada, "in-time")).isEqualTo(201);
                String ofNewKey = bearer(new ECKeyGenerator(Curve.P_256).keyID("new").generate(), issuer, "ada");
                assertThat(region.anyone().with("Authorization", ofNewKey).get("/v1/models").body())
                        .contains("\"rule\":\"key-awaited\"");
                userinfo.set(503);
                assertThat(create(region, bearer(key, issuer, "bob"), "in-an-outage")).isEqualTo(201);

                userinfo.set(401);
                now.updateAndGet(at -> at.plus(Duration.ofHours(8)));

                assertThat(create(region, ada, "too-late")).isEqualTo(401);
                assertThat(create(region, bearer(key, issuer, "eve"), "too-late")).isEqualTo(401);
                assertThat(region.as(Town.ADMIN).get("/v1/models/too-late").status()).isEqualTo(404);
            }
        } finally {
            provider.stop(0);
        }
    }
}
