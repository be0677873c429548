package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.althing.registry.values.Actor;
import io.althing.security.Authenticator.Judgement;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Against an identity provider that others wrote (mock-oauth2-server). */
class OpenIdTest extends OpenIdSetUp {
    @Test
    void a_signed_token_names_its_holder_whose_groups_give_roles() {
        OpenId openId = start();
        assertThat(judge(openId, token("ada", "althing"))).isInstanceOfSatisfying(Judgement.Known.class, known -> {
            assertThat(known.actor().id()).isEqualTo("ada");
            assertThat(known.actor().roles()).containsExactly(Actor.Role.OPERATOR);
        });
    }

    @Test
    void what_is_forged_made_for_others_or_names_an_address_is_refused_and_other_tokens_are_left_to_others() {
        OpenId openId = start();
        String good = token("ada", "althing");
        String forged = good.substring(0, good.lastIndexOf('.') + 1)
                + token("eve", "althing").replaceFirst(".*\\.", "");
        for (String bad : List.of(forged, token("ada", "elsewhere"), token("ada@example.com", "althing"))) {
            assertThat(judge(openId, bad)).isInstanceOf(Judgement.Refused.class)
                    .isNotEqualTo(Judgement.Refused.UNKNOWN);
        }
        assertThat(judge(openId, "0123456789abcdef")).isEqualTo(Judgement.Refused.UNKNOWN);
    }

    @Test
    void whoever_is_shut_out_by_the_provider_is_shut_out_here_within_a_minute() throws Exception {
        OpenId openId = start();
        String token = used(openId, "ada");
        other = Optional.of(new Other("/userinfo", 401, ""));
        assertThat(judge(openId, token)).isInstanceOf(Judgement.Known.class);
        asked(openId);
        assertThat(refusal(openId, token)).contains("does not accept this token any more");
    }

    @Test
    void a_token_that_was_revoked_before_its_first_use_here_is_shut_out_as_well() throws Exception {
        OpenId openId = start();
        used(openId, "ada");
        other = Optional.of(new Other("/userinfo", 401, ""));
        String token = token("eve", "althing");
        assertThat(judge(openId, token)).isInstanceOf(Judgement.Known.class);
        asked(openId);
        assertThat(refusal(openId, token)).contains("does not accept this token any more");
    }

    @Test
    void whoever_was_shut_out_is_shut_out_also_by_a_node_that_has_just_started() {
        OpenId openId = start();
        other = Optional.of(new Other("/userinfo", 401, ""));
        String token = provider.issueToken(ISSUER, "eve", "althing", Map.of("scope", "openid profile"), 3600)
                .serialize();
        assertThat(judge(openId, token)).isInstanceOf(Judgement.Known.class);
        asked(openId);
        assertThat(refusal(openId, token)).contains("does not accept this token any more");
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void people_whose_tokens_the_userinfo_endpoint_never_takes_work_until_they_expire(int status) {
        OpenId openId = start();
        other = Optional.of(new Other("/userinfo", status, "{}"));
        String token = token("ada", "althing");
        for (int i = 0; i < 4; i++) {
            assertThat(judge(openId, token)).isInstanceOf(Judgement.Known.class);
            asked(openId);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void people_work_on_although_the_userinfo_endpoint_wants_tokens_of_its_own_audience(boolean inHeader) {
        OpenId openId = start();
        challenge = inHeader ? "Bearer error=\"invalid_token\", error_description=\"MSIS9921: Audience differs\"" : "";
        other = Optional.of(new Other("/userinfo", 401, inHeader ? "" : "{\"message\": \"Invalid audience.\"}"));
        String token = provider.issueToken(ISSUER, "ada", "althing", Map.of("scp", "openid"), 3600).serialize();
        judge(openId, token);
        asked(openId);
        assertThat(judge(openId, token)).isInstanceOf(Judgement.Known.class);
    }

    @Test
    void whoever_was_accepted_before_is_shut_out_whatever_the_refusal_says() throws Exception {
        OpenId openId = start();
        String token = used(openId, "ada");
        other = Optional.of(new Other("/userinfo", 401, "revoked, expired or for another audience"));
        judge(openId, token);
        asked(openId);
        assertThat(refusal(openId, token)).contains("does not accept this token any more");
    }

    @Test
    void a_revoked_token_is_refused_also_in_the_minute_after_it_expired() throws Exception {
        OpenId openId = start();
        String token = used(openId, "ada");
        other = Optional.of(new Other("/userinfo", 401, ""));
        judge(openId, token);
        asked(openId);
        Instant end = Objects.requireNonNull(now.get()).plusSeconds(3_700);
        while (now.updateAndGet(at -> at.plusSeconds(10)).isBefore(end)) {
            openId.refresh();
            assertThat(judge(openId, token)).isInstanceOf(Judgement.Refused.class);
        }
    }

    @Test
    @Timeout(30)
    void a_provider_that_falls_silent_holds_nobody_up() {
        OpenId openId = start();
        other = Optional.of(new Other("", SILENT, ""));
        List<String> tokens = IntStream.range(0, 40).mapToObj(i -> token("user" + i, "althing")).toList();
        for (int i = 0; i < 1_000; i++) {
            now.updateAndGet(at -> at.plusSeconds(1));
            openId.refresh();
            assertThat(judge(openId, tokens.get(i % 40))).isInstanceOf(Judgement.Known.class);
        }
    }

    @Test
    void a_token_that_is_shut_out_stays_so_however_its_signature_is_written() throws Exception {
        OpenId openId = start();
        String token = used(openId, "ada");
        assertThat(refusal(openId, token.substring(0, token.lastIndexOf('.')) + ".AAAA"))
                .as("a wrong signature of a token in use").isNotEmpty();
        other = Optional.of(new Other("/userinfo", 401, ""));
        assertThat(refusal(openId, token)).isEmpty();
        asked(openId);
        assertThat(refusal(openId, token + "=")).contains("does not accept this token any more");
    }

    @Test
    void a_provider_that_writes_null_for_its_userinfo_endpoint_is_not_asked() throws Exception {
        provider.start();
        other = Optional.of(new Other("/openid-configuration", 200,
                "{\"userinfo_endpoint\":null,\"jwks_uri\":\"" + provider.jwksUrl(ISSUER) + "\"}"));
        OpenId openId = openId();
        assertThat(refusal(openId, used(openId, "ada"))).isEmpty();
    }

    private static Optional<String> basic(String password) {
        return Optional
                .of("Basic " + Base64.getEncoder().encodeToString(("x:" + password).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void a_token_that_comes_with_a_line_end_is_shut_out_like_any_other() throws Exception {
        OpenId openId = start();
        used(openId, "ada");
        String token = token("eve", "althing");
        assertThat(openId.authenticate(basic(token + "\0"))).isInstanceOf(Judgement.Refused.class);
        assertThat(openId.authenticate(basic(token + "\n"))).isInstanceOf(Judgement.Known.class);
        other = Optional.of(new Other("/userinfo", 401, ""));
        asked(openId);
        assertThat(openId.authenticate(basic(token + "\n"))).isInstanceOf(Judgement.Refused.class);
    }

    @Test
    void a_provider_with_a_relative_userinfo_endpoint_is_asked_there() throws Exception {
        provider.start();
        other = Optional.of(new Other("/openid-configuration", 200,
                "{\"userinfo_endpoint\":\"/town/userinfo\",\"jwks_uri\":\"" + provider.jwksUrl(ISSUER) + "\"}"));
        OpenId openId = openId();
        String token = used(openId, "ada");
        other = Optional.of(new Other("/userinfo", 401, ""));
        judge(openId, token);
        asked(openId);
        assertThat(refusal(openId, token)).contains("does not accept this token any more");
    }

    @Test
    void an_issuer_without_a_scheme_does_not_break_the_refresh() {
        provider.start();
        var openId = new OpenId(new OpenId.Settings(URI.create("town"), "althing", Optional.empty(), Optional.empty(),
                Map.of()), http, now::get);
        openId.refresh();
        assertThat(judge(openId, token("ada", "althing"))).isInstanceOf(Judgement.Undecided.class);
    }

    @Test
    void whoever_is_shut_out_after_the_clock_was_set_back_is_shut_out_within_a_minute() throws Exception {
        OpenId openId = start();
        now.updateAndGet(at -> at.plusSeconds(1_800));
        String token = used(openId, "ada");

        now.updateAndGet(at -> at.minusSeconds(1_800));
        other = Optional.of(new Other("/userinfo", 401, ""));
        judge(openId, token);
        asked(openId);

        assertThat(refusal(openId, token)).contains("does not accept this token any more");
    }

    @Test
    void a_token_whose_header_is_null_is_refused() {
        assertThat(refusal(start(), "bnVsbA.e30.AA")).contains("cannot be used");
    }

    @Test
    void the_log_tells_once_that_the_provider_does_not_answer_for_tokens() throws Exception {
        OpenId openId = start();
        String token = used(openId, "ada");
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(IdentityProvider.class);
        lines.start();
        log.addAppender(lines);
        try {
            other = Optional.of(new Other("/userinfo", 503, ""));
            for (int i = 0; i < 2; i++) {
                assertThat(refusal(openId, token)).isEmpty();
                asked(openId);
            }
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains(provider.userInfoUrl(ISSUER).toString())).singleElement().asString()
                .contains("status 503");
    }
}
