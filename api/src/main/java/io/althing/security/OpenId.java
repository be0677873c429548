package io.althing.security;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.BadJWSException;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.althing.security.IdentityProvider.Published;
import io.althing.security.IdentityProvider.Word;
import io.althing.security.TokenClaims.Holder;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Callers with access tokens of an identity provider: signed tokens (RFC 9068 or the provider's own JWT) checked by its published keys. Whoever is
 * shut out there is shut out here within a minute, since the provider is asked again and again about tokens in use (its userinfo endpoint), and before a change. Some
 * endpoints do not take tokens for other programs: unless a token has the scope {@code openid} or one of its sort was taken before, a refusal says
 * nothing about it, and it holds until it expires. The scope is not enough if the refusal names the audience. All hold while the provider does not answer.
 *
 * <p>Any thread; nothing here waits for the provider.
 */
public final class OpenId implements Authenticator {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(30);
    /** For the answer before a change: a silent provider must not hold a rollback up for long. */
    private static final long CONFIRMING_SECONDS = 2;
    /** The parser skips other characters, but they cannot be sent to the provider. */
    private static final Pattern JWT = Pattern.compile("[\\w=-]*\\.[\\w=-]*\\.[\\w=-]*");
    private static final int MOST = 10_000;
    private static final int MOST_SORTS = 1_000;
    /** Questions about tokens that wait for their answers. */
    private static final int AT_ONCE = 32;

    private final Settings settings;
    private final InstantSource clock;
    private final IdentityProvider provider;
    private final TokenClaims claims;
    private final Map<Sha256, Session> sessions = new ConcurrentHashMap<>();
    /** Sorts of tokens that the userinfo endpoint takes. */
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    /** When tokens with an unknown key were first seen: they are refused once the keys were read after that. */
    private final Map<Sha256, Instant> misses = new ConcurrentHashMap<>();
    private final AtomicInteger questions = new AtomicInteger();

    /**
     * Whom to believe.
     *
     * @param issuer of the tokens; its discovery document lies below it
     * @param audience that tokens must be made for
     * @param name claim with the caller's pseudonymous id; {@code sub} by default
     * @param rolesIn claim with the caller's groups, by its whole name or with dots between levels, such as {@code realm_access.roles}
     * @param roles the groups whose members have a role
     */
    public record Settings(URI issuer, String audience, Optional<String> name, Optional<String> rolesIn,
            Map<Actor.Role, List<String>> roles) {
        public Settings {
            roles = Map.copyOf(roles);
        }
    }

    /**
     * A token that was good once.
     *
     * @param keys what the provider published then; the token is verified anew if one of them is withdrawn
     * @param heard completes when the last question about it is answered, or changes have waited long enough for that
     * @param refusal what its holder is told once the provider has shut it out
     */
    private record Session(String token, Holder holder, List<JWK> keys, Instant used, Instant asked,
            CompletableFuture<Void> heard, Optional<String> refusal) {
        boolean revoked() {
            return refusal.isPresent();
        }

        boolean verified(String shown) {
            return MessageDigest.isEqual(shown.getBytes(StandardCharsets.UTF_8),
                    token.getBytes(StandardCharsets.UTF_8));
        }

        Session usedAt(Instant now) {
            return new Session(token, holder, keys, now, asked, heard, refusal);
        }

        Session askedAt(Instant now, CompletableFuture<Void> answer) {
            return new Session(token, holder, keys, used, now, answer, refusal);
        }

        Session shutOut(Optional<String> reason) {
            return new Session("", holder, keys, used, asked, heard,
                    Optional.of("the identity provider does not accept this token any more"
                            + reason.map(words -> " (it says: " + words + ")").orElse("") + "; sign in again"));
        }

        /** From then on the token is refused by its own claims. */
        Instant end() {
            return holder.end().plus(TokenClaims.SKEW);
        }
    }

    /** @param http trusts the provider's certificate */
    public OpenId(Settings settings, HttpClient http, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        this.provider = new IdentityProvider(settings.issuer(), http);
        this.claims = new TokenClaims(settings, clock);
    }

    @Override
    public Judgement authenticate(Optional<String> authorization) {
        if (authorization.isEmpty()) {
            return new Judgement.Known(Actor.anonymous());
        }
        Optional<String> token = BearerToken.in(authorization.get()).filter(JWT.asMatchPredicate());
        if (token.isEmpty()) {
            return Judgement.Refused.UNKNOWN;
        }
        Instant now = clock.instant();
        Sha256 digest = digest(token.get());
        Session known = sessions.computeIfPresent(digest, (key, session) -> session.usedAt(now));
        return known != null && (known.revoked() || known.verified(token.get()))
                ? authenticate(known, now)
                : first(digest, token.get(), now);
    }

    /** One token has many valid signatures: base64 may be padded, and ECDSA has two for each. */
    private static Sha256 digest(String token) {
        return TokenEntry.digest(token.substring(0, token.lastIndexOf('.')));
    }

    @Override
    public Optional<CompletionStage<Void>> confirmation(String authorization) {
        return BearerToken.in(authorization).filter(JWT.asMatchPredicate()).map(OpenId::digest)
                .flatMap(digest -> Optional.ofNullable(sessions.get(digest))
                        .filter(session -> isAnswerable(session.holder())).map(session -> heard(digest, session)));
    }

    private CompletionStage<Void> heard(Sha256 digest, Session session) {
        Instant now = clock.instant();
        return provider.published().userinfo().filter(userinfo -> isDue(session, now))
                .map(userinfo -> ask(userinfo, digest, session, now)).orElseGet(session::heard);
    }

    private static Judgement authenticate(Session session, Instant now) {
        if (session.revoked()) {
            return new Judgement.Refused(session.refusal().orElseThrow());
        }
        return now.isBefore(session.end())
                ? new Judgement.Known(session.holder().actor())
                : new Judgement.Refused("this token of '" + session.holder().actor().id() + "' expired at "
                        + session.holder().end() + "; sign in again");
    }

    private Judgement first(Sha256 digest, String token, Instant now) {
        Published known = provider.published();
        if (known.read().equals(Instant.MIN)) {
            return keyAwaited();
        }
        try {
            Holder holder = claims.read(token, known);
            if (sessions.size() < MOST) {
                sessions.putIfAbsent(digest,
                        new Session(token, holder, known.keys().getKeys(), now, Instant.MIN,
                                CompletableFuture.completedFuture(null), Optional.empty()));
            }
            return new Judgement.Known(holder.actor());
        } catch (BadJOSEException e) {
            if (e instanceof BadJWSException) {
                // some providers give a new key the id of the old one, or none
                provider.missesKey();
            }
            if (String.valueOf(e.getMessage()).contains("no matching key")) {
                provider.missesKey();
                if (!known.read().isAfter(firstMiss(digest, now))) {
                    return keyAwaited();
                }
            }
            return new Judgement.Refused("this token of the identity provider is not accepted: " + e.getMessage());
        } catch (ParseException | JOSEException | IllegalArgumentException e) {
            return new Judgement.Refused("this token of the identity provider cannot be used: " + e.getMessage());
        }
    }

    private Instant firstMiss(Sha256 digest, Instant now) {
        if (misses.size() >= MOST) {
            misses.clear();
        }
        return misses.computeIfAbsent(digest, key -> now);
    }

    private Judgement keyAwaited() {
        String remedy = provider.isUnreadable()
                ? "this node cannot read the provider's keys, and its log says why; until it can, use a token of the"
                        + " cluster's own"
                : "try again in a few seconds";
        return new Judgement.Undecided("the key of " + settings.issuer()
                + " that signed this token is not known here yet; " + remedy, Optional.empty(), true);
    }

    @Override
    public void refresh() {
        Instant now = clock.instant();
        provider.refresh(now);
        boolean full = sessions.size() >= MOST;
        List<JWK> keys = provider.published().keys().getKeys();
        sessions.values().removeIf(session -> !now.isBefore(session.end())
                || (!session.revoked() && !keys.containsAll(session.keys()))
                || (full && !session.revoked() && session.used().plus(ASK_AGAIN).isBefore(now)));
        provider.published().userinfo().ifPresent(userinfo -> sessions.entrySet().stream()
                .filter(each -> isDue(each.getValue(), now))
                .sorted(Comparator.comparing(each -> each.getValue().asked()))
                .limit(Math.max(0, AT_ONCE - questions.get()))
                .forEach(each -> {
                    var _ = ask(userinfo, each.getKey(), each.getValue(), now);
                }));
    }

    /** How many answers about tokens the provider owes. */
    int questions() {
        return questions.get();
    }

    private static boolean isDue(Session session, Instant now) {
        boolean clockSetBack = session.asked().isAfter(now);
        return !session.revoked() && (clockSetBack
                || (!session.used().isBefore(session.asked()) && session.asked().isBefore(now.minus(ASK_AGAIN))));
    }

    private CompletableFuture<Void> ask(URI userinfo, Sha256 digest, Session session, Instant now) {
        questions.incrementAndGet();
        var heard = new CompletableFuture<Void>().completeOnTimeout(null, CONFIRMING_SECONDS, TimeUnit.SECONDS);
        sessions.computeIfPresent(digest, (key, present) -> present.askedAt(now, heard));
        var _ = provider.ask(userinfo, session.token(), isAnswerable(session.holder())).thenAccept(said -> {
            Word word = said.word();
            if (word == Word.ACCEPTED && taken.size() < MOST_SORTS) {
                taken.add(session.holder().sort());
            } else if ((word == Word.REFUSED && isAnswerable(session.holder()))
                    || (word == Word.FOREIGN && taken.contains(session.holder().sort()))) {
                sessions.computeIfPresent(digest, (key, present) -> present.shutOut(said.reason()));
            }
        }).whenComplete((done, failure) -> {
            questions.decrementAndGet();
            heard.complete(null);
        });
        return heard;
    }

    private boolean isAnswerable(Holder holder) {
        return holder.openid() || taken.contains(holder.sort());
    }
}
