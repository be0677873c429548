package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.Base64URL;
import io.althing.raft.RaftTestCluster;
import io.althing.security.Authenticator.Judgement;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderKeysTest extends OpenIdSetUp {
    @Test
    void new_keys_of_the_provider_are_read_once_a_token_needs_them() throws Exception {
        provider.start();
        String former = get(provider.jwksUrl("another").toString());
        other = Optional.of(new Other("/jwks", 200, former));
        OpenId openId = openId();
        String token = token("ada", "althing");
        assertThat(judge(openId, token)).as("the caller may try again").isInstanceOf(Judgement.Undecided.class);
        other = Optional.empty();
        refreshUntil(openId, () -> judge(openId, token) instanceof Judgement.Known);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HS512", "EdDSA"})
    void a_token_that_no_key_could_make_good_is_refused_at_once(String algorithm) throws Exception {
        OpenId openId = start();
        String good = token("ada", "althing");
        String token = Base64URL.encode("{\"alg\":\"" + algorithm + "\",\"kid\":\"its-own\"}")
                + good.substring(good.indexOf('.'));

        assertThat(refusal(openId, token)).contains("not signed with RS, PS or ES", "send the access token");
    }

    @Test
    void a_key_of_a_kind_not_known_here_hides_no_other_key() throws Exception {
        provider.start();
        String odd = "{\"keys\":[{\"kty\":\"EC\",\"kid\":\"odd\",\"crv\":\"brainpoolP256r1\",\"x\":\"AA\",\"y\":\"AA\"},";
        other = Optional.of(new Other("/jwks", 200,
                get(provider.jwksUrl(ISSUER).toString()).replaceFirst("\\{\\s*\"keys\"\\s*:\\s*\\[", odd)));
        assertThat(judge(openId(), token("ada", "althing"))).isInstanceOf(Judgement.Known.class);
    }

    @Test
    void a_token_in_use_is_refused_once_the_provider_has_withdrawn_its_key() throws Exception {
        OpenId openId = start();
        String token = used(openId, "ada");

        other = Optional.of(new Other("/jwks", 200, get(provider.jwksUrl("another").toString())));
        now.updateAndGet(at -> at.plusSeconds(300));

        refreshUntil(openId, () -> refusal(openId, token).contains("no matching key"));
    }

    @Test
    void new_keys_are_read_after_the_clock_was_set_back() throws Exception {
        provider.start();
        other = Optional.of(new Other("/jwks", 200, get(provider.jwksUrl("another").toString())));
        Instant right = Objects.requireNonNull(now.getAndUpdate(at -> at.plusSeconds(86_400)));
        OpenId openId = openId();

        now.set(right);
        other = Optional.empty();

        String token = token("ada", "althing");
        refreshUntil(openId, () -> judge(openId, token) instanceof Judgement.Known);
    }

    @Test
    void a_token_in_use_is_refused_once_the_provider_has_withdrawn_its_last_key() throws Exception {
        OpenId openId = start();
        String token = used(openId, "ada");

        other = Optional.of(new Other("/jwks", 200, "{\"keys\":[]}"));
        now.updateAndGet(at -> at.plusSeconds(300));

        refreshUntil(openId, () -> !refusal(openId, token).isEmpty());
    }

    @Test
    void a_new_key_with_the_id_of_the_old_one_is_read_within_seconds() throws Exception {
        provider.start();
        String former = get(provider.jwksUrl("another").toString()).replace("another", ISSUER);
        other = Optional.of(new Other("/jwks", 200, former));
        OpenId openId = openId();
        String token = token("ada", "althing");
        assertThat(refusal(openId, token)).contains("Invalid signature");
        other = Optional.empty();
        now.updateAndGet(at -> at.plusSeconds(6));
        RaftTestCluster.await("the key is read", () -> {
            openId.refresh();
            return judge(openId, token) instanceof Judgement.Known;
        });
    }
}
