package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.althing.registry.values.Actor;
import io.althing.security.IdentityProvider.Published;
import java.net.URI;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens as well-known providers write them. */
class TokenClaimsTest {
    private static final String ISSUER = "https://id.example.com/";
    private static final Instant NOW = Instant.parse("2026-12-22T12:00:00Z");

    private final ECKey key = key();

    private static ECKey key() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID("k1").generate();
        } catch (com.nimbusds.jose.JOSEException e) {
            throw new AssertionError(e);
        }
    }

    private String token(String type, Map<String, Object> claims) throws Exception {
        var all = new JWTClaimsSet.Builder().issuer(ISSUER).expirationTime(Date.from(NOW.plusSeconds(600)));
        claims.forEach(all::claim);
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k1").type(new JOSEObjectType(type)).build(),
                all.build());
        token.sign(new ECDSASigner(key));
        return token.serialize();
    }

    private Actor read(Optional<String> name, String groups, String token) throws Exception {
        var settings = new OpenId.Settings(URI.create(ISSUER), "althing", name, Optional.of(groups),
                Map.of(Actor.Role.OPERATOR, List.of("sre")));
        return new TokenClaims(settings, () -> NOW).read(token,
                new Published(List.of(ISSUER), new JWKSet(key.toPublicJWK()), Optional.empty(), NOW)).actor();
    }

    @ParameterizedTest
    @ValueSource(strings = {"auth0|507f1f77bcf86cd799439020", "google-oauth2|1093", "8Qx3vJ@clients"})
    void people_and_services_of_Auth0_sign_in_and_a_claim_with_an_address_as_its_name_gives_their_roles(String sub)
            throws Exception {
        Actor ada = read(Optional.empty(), "https://althing.example.com/roles", token("at+jwt", Map.of("sub", sub,
                "aud", List.of("althing", ISSUER + "userinfo"), "https://althing.example.com/roles", List.of("sre"))));
        assertThat(ada.id()).isEqualTo(sub);
        assertThat(ada.roles()).containsExactly(Actor.Role.OPERATOR);
    }

    @Test
    void people_of_Okta_sign_in_by_their_id_there_and_are_told_so_where_the_default_is_an_address() throws Exception {
        String token = token("application/at+jwt", Map.of("sub", "ada@example.com", "uid", "00u1a2b3", "aud", "althing",
                "groups", List.of("sre")));
        assertThat(read(Optional.of("uid"), "groups", token).roles()).containsExactly(Actor.Role.OPERATOR);
        assertThatThrownBy(() -> read(Optional.empty(), "groups", token)).hasMessageContaining("'api.openId.name'");
    }

    @Test
    void access_tokens_of_Cognito_name_a_client_in_place_of_an_audience() throws Exception {
        Map<String, Object> claims = Map.of("sub", "5f7c-8e", "cognito:groups", List.of("sre"), "token_use", "access");
        assertThat(read(Optional.empty(), "cognito:groups", token("JWT", with(claims, "client_id", "althing"))).roles())
                .containsExactly(Actor.Role.OPERATOR);
        for (Map<String, Object> others : List.of(with(claims, "client_id", "another"), claims,
                with(with(claims, "client_id", "althing"), "aud", "another"))) {
            assertThatThrownBy(() -> read(Optional.empty(), "cognito:groups", token("JWT", others)))
                    .isInstanceOf(com.nimbusds.jose.proc.BadJOSEException.class);
        }
    }

    private static Map<String, Object> with(Map<String, Object> claims, String name, Object value) {
        var all = new java.util.TreeMap<>(claims);
        all.put(name, value);
        return all;
    }

    @Test
    void groups_of_Keycloak_lie_inside_of_other_claims_whose_names_may_have_dots() throws Exception {
        String token = token("JWT", Map.of("sub", "u-1", "aud", "althing", "resource_access",
                Map.of("althing.example.com", Map.of("roles", List.of("sre")))));
        assertThat(read(Optional.empty(), "resource_access.althing.example.com.roles", token).roles())
                .containsExactly(Actor.Role.OPERATOR);
    }

    @Test
    void people_of_Entra_with_too_many_groups_for_a_token_may_still_read() throws Exception {
        String token = token("JWT",
                Map.of("sub", "AAAA_b-c", "aud", "althing", "_claim_names", Map.of("groups", "src1")));
        assertThat(read(Optional.empty(), "groups", token).roles()).isEmpty();
    }

    @Test
    void ID_tokens_of_Cognito_and_Keycloak_are_refused_although_they_have_the_audience() throws Exception {
        Map<String, Object> claims = Map.of("sub", "u-1", "aud", "althing");
        assertThat(read(Optional.empty(), "groups", token("JWT", with(claims, "typ", "Bearer"))).id()).isEqualTo("u-1");
        for (Map<String, Object> id : List.of(with(claims, "token_use", "id"), with(claims, "typ", "ID"))) {
            assertThatThrownBy(() -> read(Optional.empty(), "groups", token("JWT", id)))
                    .hasMessageContaining("not the ID token");
        }
    }
}
