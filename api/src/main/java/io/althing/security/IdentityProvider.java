package io.althing.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an identity provider publishes (OpenID Connect Discovery 1.0), and what it says of a token. No method waits for its answers; what it does not
 * say in time counts as not said. Any thread.
 */
final class IdentityProvider {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityProvider.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration KEYS_LAST = Duration.ofMinutes(5);
    private static final Duration KEYS_APART = Duration.ofSeconds(5);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    /** RFC 6750 section 3. Too short for a signed token, which some providers repeat there. */
    private static final Pattern DESCRIPTION = Pattern.compile("error_description=\"([ -~&&[^\"\\\\]]{1,120})\"");
    /** Keycloak, from 26.6.2 on, refuses for this reason only after it has found token, session, user and client good. */
    private static final String LIGHTWEIGHT = "Lightweight access token not allowed for userinfo endpoint";

    private final URI issuer;
    private final HttpClient http;
    private final AtomicBoolean reading = new AtomicBoolean();
    private final LogThrottle warnings = new LogThrottle(System::nanoTime);
    private volatile Published published;
    private volatile boolean keyMissing;
    private volatile Instant tried = Instant.MIN;
    private volatile String complaint = "";
    private volatile String skipped = "";

    /**
     * What it published.
     *
     * @param issuers as its tokens write it; never empty
     * @param keys none until it was heard
     * @param userinfo whom to ask about a token
     */
    record Published(List<String> issuers, JWKSet keys, Optional<URI> userinfo, Instant read) {}

    /** What the provider says of a token. */
    enum Word {
        ACCEPTED, REFUSED,
        /** Refused as made for another audience, which AD FS and Microsoft Graph say of every token for another program. */
        FOREIGN, NOTHING
    }

    /** Its word on a token, and the reason that it gives for a refusal. */
    record Said(Word word, Optional<String> reason) {
        Said(Word word) {
            this(word, Optional.empty());
        }
    }

    IdentityProvider(URI issuer, HttpClient http) {
        this.issuer = issuer;
        this.http = http;
        this.published = new Published(List.of(issuer.toString()), new JWKSet(), Optional.empty(), Instant.MIN);
    }

    Published published() {
        return published;
    }

    /** Whether the last attempt to read the keys failed. */
    boolean isUnreadable() {
        return !complaint.isEmpty();
    }

    /** A token was signed by a key that is not known here. */
    void missesKey() {
        keyMissing = true;
    }

    /** Begins to read the keys again if it is time. */
    void refresh(Instant now) {
        boolean due = keyMissing || published.keys().isEmpty() || isOver(published.read(), KEYS_LAST, now);
        if (!due || !isOver(tried, KEYS_APART, now) || !reading.compareAndSet(false, true)) {
            return;
        }
        tried = now;
        URI discovery = URI.create(issuer.toString().replaceFirst("/$", "") + "/.well-known/openid-configuration");
        var _ = get(discovery)
                .thenCompose(text -> {
                    JsonNode described = json(text);
                    return get(URI.create(described.path("jwks_uri").asText()))
                            .thenApply(keys -> new Published(issuers(described), keys(keys),
                                    Optional.ofNullable(described.path("userinfo_endpoint").textValue())
                                            .filter(address -> !address.isBlank()).map(discovery::resolve),
                                    now));
                }).handle((found, failure) -> {
                    if (failure == null) {
                        learned(found);
                    } else {
                        complain(reason(failure));
                    }
                    reading.set(false);
                    return found;
                });
    }

    /** A wait that begins in the future is over, too: the clock was set back. */
    private static boolean isOver(Instant begun, Duration wait, Instant now) {
        return begun.isBefore(now.minus(wait)) || begun.isAfter(now);
    }

    private void learned(Published found) {
        if (found.keys().isEmpty() && warnings.says("keys")) {
            LOG.warn("the identity provider {} publishes no key that can be used here, so none of its tokens is taken;"
                    + " give it an RSA or EC signing key", issuer);
        }
        published = found;
        keyMissing = false;
        if (!complaint.isEmpty()) {
            LOG.info("the identity provider {} answers again", issuer);
        }
        complaint = "";
    }

    private void complain(String why) {
        if (warnings.says("unread") || !complaint.equals(why)) {
            complaint = why;
            LOG.warn("the keys of the identity provider {} cannot be read: {}; {}", issuer, why,
                    published.keys().isEmpty()
                            ? "none of its tokens is taken until they can"
                            : "tokens that are known hold until they expire");
        }
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case CompletionException e when e.getCause() != null -> reason(e.getCause());
            case UncheckedIOException e when e.getCause() != null -> reason(e.getCause());
            case TimeoutException late -> "no whole answer within " + PATIENCE.toSeconds() + " s";
            default -> failure.toString();
        };
    }

    /** AD FS writes another one into its access tokens, and publishes that as well. */
    private List<String> issuers(JsonNode described) {
        return Stream.concat(Stream.of(spelling(described)),
                Stream.ofNullable(described.path("access_token_issuer").textValue())).toList();
    }

    /** Issuers are compared to the letter, and some end in a slash that people leave out. */
    private String spelling(JsonNode described) {
        String own = described.path("issuer").asText();
        return own.equals(issuer + "/") || issuer.toString().equals(own + "/") ? own : issuer.toString();
    }

    /** The keys that can be used here; others are left out (RFC 7517 section 5). */
    private JWKSet keys(String text) {
        List<JWK> usable = new ArrayList<>();
        List<String> others = new ArrayList<>();
        JsonNode all = json(text).path("keys");
        if (!all.isArray()) {
            throw new UncheckedIOException(new IOException("its key set has no list of keys"));
        }
        for (JsonNode key : all) {
            try {
                usable.add(JWK.parse(key.toString()));
            } catch (ParseException | IllegalArgumentException e) {
                others.add(key.path("kid").asText("one without an id") + " (" + e.getMessage() + ")");
            }
        }
        String left = String.join(", ", others);
        if (!left.isEmpty() && !left.equals(skipped)) {
            LOG.info("keys of the identity provider {} that cannot be used here are left out: {}", issuer, left);
        }
        skipped = left;
        return new JWKSet(usable);
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private CompletableFuture<String> get(URI address) {
        return send(() -> HttpRequest.newBuilder(address)).thenApply(answer -> {
            if (answer.statusCode() != 200) {
                throw new UncheckedIOException(new IOException(address + " answers " + answer.statusCode()));
            }
            return answer.body();
        });
    }

    /**
     * Asks about a token. Only what RFC 6750 section 3.1 says of tokens that are revoked is a refusal: 403 is for those that lack a scope.
     *
     * @param answerable whether the provider answers for such tokens, so that the lack of an answer is logged
     */
    CompletableFuture<Said> ask(URI userinfo, String token, boolean answerable) {
        return send(() -> HttpRequest.newBuilder(userinfo).header("Authorization", "Bearer " + token))
                .handle((answer, failure) -> {
                    if (failure != null) {
                        return unanswered(userinfo, answerable, reason(failure));
                    }
                    return switch (answer.statusCode()) {
                        case 200 -> new Said(Word.ACCEPTED);
                        case 401 -> unauthorized(answer);
                        default -> unanswered(userinfo, answerable, "status " + answer.statusCode());
                    };
                });
    }

    private static Said unauthorized(HttpResponse<String> refusal) {
        Optional<String> reason = refusal.headers().allValues("WWW-Authenticate").stream()
                .flatMap(challenge -> DESCRIPTION.matcher(challenge).results()).map(found -> found.group(1))
                .findFirst();
        return reason.equals(Optional.of(LIGHTWEIGHT))
                ? new Said(Word.ACCEPTED)
                : new Said(namesAudience(refusal) ? Word.FOREIGN : Word.REFUSED, reason);
    }

    private static boolean namesAudience(HttpResponse<String> refusal) {
        return (refusal.headers().allValues("WWW-Authenticate") + refusal.body()).toLowerCase(Locale.ROOT)
                .contains("audience");
    }

    private Said unanswered(URI userinfo, boolean answerable, String why) {
        if (answerable && warnings.says("userinfo")) {
            LOG.warn("{} does not say whether tokens are still good ({}), so whoever is shut out there keeps access"
                    + " until their token expires; check that this node can reach that address", userinfo, why);
        }
        return new Said(Word.NOTHING);
    }

    /** The whole answer in time, or a failure: a client's own time-out ends with the answer's head. Never throws. */
    private CompletableFuture<HttpResponse<String>> send(Supplier<HttpRequest.Builder> request) {
        CompletableFuture<HttpResponse<String>> asked;
        try {
            asked = http.sendAsync(request.get().build(), HttpResponse.BodyHandlers.ofString());
        } catch (IllegalArgumentException unsendable) {
            return CompletableFuture.failedFuture(unsendable);
        }
        return asked.copy().orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((answer, failure) -> asked.cancel(true));
    }
}
