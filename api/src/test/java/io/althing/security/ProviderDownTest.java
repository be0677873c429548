package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.RaftTestCluster;
import io.althing.security.Authenticator.Judgement;
import io.althing.web.FreePorts;
import io.althing.web.Http;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import org.junit.jupiter.api.Test;

/** A node that starts while the identity provider does not answer. */
class ProviderDownTest {
    private static final Optional<String> ANY_TOKEN = Optional.of("Bearer a.b.c");

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

    private void refreshUntil(OpenId openId, String what, Predicate<Judgement> condition) {
        RaftTestCluster.await(what, () -> {
            now.updateAndGet(at -> at.plusSeconds(1));
            openId.refresh();
            return condition.test(openId.authenticate(ANY_TOKEN));
        });
    }

    @Test
    void people_are_told_to_use_a_token_of_the_cluster_until_the_provider_is_back() throws Exception {
        int port = FreePorts.one();
        try (HttpClient http = Http.client()) {
            var openId = new OpenId(new OpenId.Settings(URI.create("http://127.0.0.1:" + port + "/town"), "althing",
                    Optional.empty(), Optional.empty(), Map.of()), http, now::get);
            assertThat(openId.authenticate(ANY_TOKEN)).isInstanceOfSatisfying(Judgement.Undecided.class,
                    untried -> assertThat(untried.detail()).contains("try again in a few seconds"));
            refreshUntil(openId, "the way out is named", judged -> judged instanceof Judgement.Undecided undecided
                    && undecided.keyAwaited() && undecided.detail().contains("a token of the cluster's own"));
            var provider = new MockOAuth2Server();
            provider.start(InetAddress.getLoopbackAddress(), port);
            try {
                refreshUntil(openId, "tokens are judged", Judgement.Refused.class::isInstance);
            } finally {
                provider.shutdown();
            }
        }
    }
}
