package io.althing.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.althing.registry.values.Actor;
import io.althing.security.IdentityProvider.Published;
import io.althing.web.LogThrottle;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks signed tokens, and reads from their claims who the holder is. Any thread; no I/O. */
final class TokenClaims {
    /** How far the provider's clock may be behind: a token is good for so long after its end. */
    static final Duration SKEW = Duration.ofSeconds(DefaultJWTClaimsVerifier.DEFAULT_MAX_CLOCK_SKEW_SECONDS);

    private static final Logger LOG = LoggerFactory.getLogger(TokenClaims.class);
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(JWSAlgorithm.RS256, JWSAlgorithm.RS384,
            JWSAlgorithm.RS512, JWSAlgorithm.PS256, JWSAlgorithm.PS384, JWSAlgorithm.PS512, JWSAlgorithm.ES256,
            JWSAlgorithm.ES384, JWSAlgorithm.ES512);
    /** RFC 9068 section 4 has both forms of its own type. */
    private static final Set<JOSEObjectType> TYPES = Set.of(JOSEObjectType.JWT, new JOSEObjectType("at+jwt"),
            new JOSEObjectType("application/at+jwt"));
    /** What providers call the program that a token was given to. */
    private static final List<String> CLIENT = List.of("azp", "client_id", "cid", "appid");

    private final OpenId.Settings settings;
    private final InstantSource clock;
    private final LogThrottle overages = new LogThrottle(System::nanoTime);

    /**
     * A good token's holder.
     *
     * @param end of the token, by its own word
     * @param sort what it shares with all tokens that the provider treats alike: program, audience and scopes
     * @param openid whether it is made for the userinfo endpoint, too (OpenID Connect Core, section 5.3.1)
     */
    record Holder(Actor actor, Instant end, String sort, boolean openid) {}

    TokenClaims(OpenId.Settings settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * @throws BadJOSEException if the token is not good
     * @throws IllegalArgumentException if it does not name its holder as it should
     */
    Holder read(String token, Published known) throws BadJOSEException, ParseException, JOSEException {
        JWT parsed = parse(token);
        requireKnownAlgorithm(parsed);
        var processor = new DefaultJWTProcessor<SecurityContext>();
        processor.setJWSTypeVerifier((type, context) -> {
            if (type != null) {
                new DefaultJOSEObjectTypeVerifier<>(TYPES).verify(type, context);
            }
        });
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, new ImmutableJWKSet<>(known.keys())));
        processor.setJWTClaimsSetVerifier((claims, context) -> rules(claims, known).verify(claims, context));
        JWTClaimsSet claims = processor.process(parsed, null);
        requireAccessToken(claims);
        return new Holder(actor(claims), claims.getExpirationTime().toInstant(), sort(claims),
                Stream.of("scope", "scp").flatMap(name -> Stream.ofNullable(claims.getClaim(name)))
                        .flatMap(scopes -> texts(scopes).stream())
                        .anyMatch(scopes -> List.of(scopes.split(" ")).contains("openid")));
    }

    /** The parser throws unchecked exceptions for some headers, such as {@code null}. */
    private static JWT parse(String token) throws ParseException {
        try {
            return JWTParser.parse(token);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("it is not a JSON Web Token", e);
        }
    }

    /** The processor reports another algorithm like a key that is not known yet. Keycloak signs refresh tokens with a shared secret. */
    private static void requireKnownAlgorithm(JWT token) throws BadJOSEException {
        if (!(token.getHeader().getAlgorithm() instanceof JWSAlgorithm algorithm && ALGORITHMS.contains(algorithm))) {
            throw new BadJOSEException("it is not signed with RS, PS or ES (256, 384 or 512); send the access token,"
                    + " not the refresh token, and let the provider sign it with one of these");
        }
    }

    /** ID tokens may have the same audience, and the provider cannot be asked about them. Cognito and Keycloak mark them. */
    private static void requireAccessToken(JWTClaimsSet claims) throws BadJOSEException {
        Object use = claims.getClaim("token_use");
        if ((use != null && !use.equals("access")) || "ID".equals(claims.getClaim("typ"))) {
            throw new BadJOSEException("it is not an access token; send the access token, not the ID token");
        }
    }

    /** Access tokens of Amazon Cognito name no audience, but the client they were given to. */
    private DefaultJWTClaimsVerifier<SecurityContext> rules(JWTClaimsSet claims, Published known) {
        var wanted = new JWTClaimsSet.Builder().issuer(known.issuers().stream()
                .filter(issuer -> issuer.equals(claims.getIssuer())).findFirst().orElse(known.issuers().getFirst()));
        boolean byClient = claims.getAudience().isEmpty() && claims.getClaim("client_id") != null;
        if (byClient) {
            wanted.claim("client_id", settings.audience());
        }
        return new DefaultJWTClaimsVerifier<>(byClient ? null : Set.of(settings.audience()), wanted.build(),
                Set.of("exp"), null) {
            @Override
            protected Date currentTime() {
                return Date.from(clock.instant());
            }
        };
    }

    private Actor actor(JWTClaimsSet claims) {
        String claim = settings.name().orElse("sub");
        String id = at(claims.getClaims(), claim).map(Object::toString).filter(Pseudonym::is)
                .orElseThrow(() -> new IllegalArgumentException("its claim '" + claim + "' must be " + Pseudonym.RULE
                        + "; an administrator can name another claim in 'api.openId.name' of each node"));
        List<String> groups = at(claims.getClaims(), settings.rolesIn().orElse("groups")).map(TokenClaims::texts)
                .orElseGet(() -> {
                    missing(claims, id);
                    return List.of();
                });
        List<Actor.Role> roles = settings.roles().entrySet().stream()
                .filter(role -> role.getValue().stream().anyMatch(groups::contains)).map(Map.Entry::getKey).toList();
        return new Actor(id, Actor.Kind.PERSON, Optional.empty(), roles, "openid", Optional.empty());
    }

    /** Microsoft Entra writes a link in place of more than 200 groups. */
    private void missing(JWTClaimsSet claims, String id) {
        if ((claims.getClaim("_claim_names") != null || claims.getClaim("hasgroups") != null) && overages.says(id)) {
            LOG.warn(
                    "'{}' may only read: the identity provider leaves the groups out of this token, since there are too"
                            + " many; let it send app roles, or only the groups that are assigned to this application",
                    id);
        }
    }

    /** A claim by its whole name, which may have dots, or inside of others. */
    private static Optional<Object> at(Map<?, ?> level, String path) {
        if (level.get(path) != null) {
            return Optional.of(level.get(path));
        }
        return Stream.iterate(path.lastIndexOf('.'), dot -> dot > 0, dot -> path.lastIndexOf('.', dot - 1))
                .flatMap(dot -> level.get(path.substring(0, dot)) instanceof Map<?, ?> inner
                        ? at(inner, path.substring(dot + 1)).stream()
                        : Stream.empty())
                .findFirst();
    }

    private static String sort(JWTClaimsSet claims) {
        Stream<Object> parts = Stream.concat(CLIENT.stream(), Stream.of("aud", "scope", "scp"))
                .map(name -> Optional.ofNullable(claims.getClaim(name)).orElse(""));
        return parts.map(part -> texts(part).stream().sorted().toList().toString()).collect(Collectors.joining());
    }

    private static List<String> texts(Object claim) {
        return claim instanceof List<?> list ? list.stream().map(String::valueOf).toList() : List.of(claim.toString());
    }
}
