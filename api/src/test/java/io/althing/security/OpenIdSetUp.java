package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.RaftTestCluster;
import io.althing.registry.values.Actor;
import io.althing.security.Authenticator.Judgement;
import io.althing.web.Http;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.http.OAuth2HttpRequest;
import no.nav.security.mock.oauth2.http.OAuth2HttpResponse;
import no.nav.security.mock.oauth2.http.Route;
import okhttp3.Headers;
import org.junit.jupiter.api.AfterEach;

abstract class OpenIdSetUp {
    static final String ISSUER = "town";
    static final int SILENT = 0;

    final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    final HttpClient http = Http.client();
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    volatile Optional<Other> other = Optional.empty();
    volatile String challenge = "";
    final MockOAuth2Server provider = new MockOAuth2Server(new Route() {
        @Override
        public boolean match(OAuth2HttpRequest request) {
            return other.filter(one -> request.getUrl().encodedPath().endsWith(one.path())).isPresent();
        }

        @Override
        public OAuth2HttpResponse invoke(OAuth2HttpRequest request) {
            Other one = other.orElseThrow();
            if (one.status() == SILENT) {
                over.join();
            }
            return new OAuth2HttpResponse(Headers.of("WWW-Authenticate", challenge), one.status(), one.body(), null);
        }
    });

    /** What the provider answers at a path for once. */
    record Other(String path, int status, String body) {}

    OpenId start() {
        provider.start();
        return openId();
    }

    String get(String address) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create(address)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    OpenId openId() {
        return openId(provider.issuerUrl(ISSUER).toString(), "realm_access.roles");
    }

    OpenId openId(String issuer, String groups) {
        var openId = new OpenId(new OpenId.Settings(URI.create(issuer), "althing", Optional.empty(),
                Optional.of(groups), Map.of(Actor.Role.OPERATOR, List.of("sre"))), http, now::get);
        String token = token("reader", "althing");
        refreshUntil(openId, () -> !(judge(openId, token) instanceof Judgement.Undecided));
        return openId;
    }

    /** As a node does each second. */
    void refreshUntil(OpenId openId, BooleanSupplier condition) {
        RaftTestCluster.await("the identity provider was heard", () -> {
            now.updateAndGet(at -> at.plusSeconds(1));
            openId.refresh();
            return condition.getAsBoolean();
        });
    }

    static String refusal(OpenId openId, String token) {
        return judge(openId, token) instanceof Judgement.Refused refused ? refused.detail() : "";
    }

    /** A token that was in use while the provider still took it. */
    String used(OpenId openId, String who) throws Exception {
        String token = token(who, "althing");
        assertThat(judge(openId, token)).isInstanceOf(Judgement.Known.class);
        asked(openId);
        return token;
    }

    /** The provider has answered for all tokens that were used until now. */
    void asked(OpenId openId) {
        now.updateAndGet(at -> at.plusSeconds(31));
        openId.refresh();
        RaftTestCluster.await("all questions are answered", () -> openId.questions() == 0);
    }

    @AfterEach
    void stop() {
        over.complete(null);
        provider.shutdown();
        http.close();
    }

    String token(String who, String audience) {
        return provider
                .issueToken(ISSUER, who, audience, Map.of("realm_access", Map.of("roles", List.of("sre", "tea"))),
                        3600)
                .serialize();
    }

    static Judgement judge(OpenId openId, String token) {
        return openId.authenticate(Optional.of("Bearer " + token));
    }
}
