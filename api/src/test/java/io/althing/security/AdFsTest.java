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
import io.althing.security.Authenticator.Judgement;
import io.althing.web.Http;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** AD FS names one issuer in its ID tokens and another in its access tokens. */
class AdFsTest {
    private static final String TRUST = "http://fs.example.com/adfs/services/trust";

    private static Optional<String> bearer(ECKey key, String issuer) throws Exception {
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), new JWTClaimsSet.Builder().issuer(issuer)
                .audience("althing").subject("ada").expirationTime(Date.from(Instant.now().plusSeconds(600))).build());
        token.sign(new ECDSASigner(key));
        return Optional.of("Bearer " + token.serialize());
    }

    private static void publish(HttpServer server, String path, String json) {
        server.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(json.getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    @Test
    void people_sign_in_with_access_tokens_of_the_issuer_that_it_publishes_for_them() throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_256).generate();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String issuer = "http://127.0.0.1:" + server.getAddress().getPort() + "/adfs";
        publish(server, "/adfs/keys", new JWKSet(key.toPublicJWK()).toString());
        publish(server, "/adfs/.well-known/openid-configuration", "{\"issuer\": \"" + issuer
                + "\", \"access_token_issuer\": \"" + TRUST + "\", \"jwks_uri\": \"" + issuer + "/keys\"}");
        server.start();
        try (HttpClient http = Http.client()) {
            var openId = new OpenId(new OpenId.Settings(URI.create(issuer), "althing", Optional.empty(),
                    Optional.empty(), Map.of()), http, InstantSource.system());
            Optional<String> own = bearer(key, issuer);
            RaftTestCluster.await("the identity provider was heard", () -> {
                openId.refresh();
                return openId.authenticate(own) instanceof Judgement.Known;
            });
            assertThat(openId.authenticate(bearer(key, TRUST))).isInstanceOf(Judgement.Known.class);
            assertThat(openId.authenticate(bearer(key, "http://other.example.com/adfs/services/trust")))
                    .isInstanceOf(Judgement.Refused.class);
        } finally {
            server.stop(0);
        }
    }
}
