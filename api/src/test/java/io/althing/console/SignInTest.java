package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.values.Sha256;
import io.althing.resource.TestRegion;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignInTest {
    /** The whole answer; clients of the JDK send no malformed address. */
    private static String answer(TestRegion region, String line, String headers) throws IOException {
        try (var socket = new Socket(region.base().getHost(), region.base().getPort())) {
            socket.getOutputStream()
                    .write((line + " HTTP/1.1\r\nHost: localhost:8001\r\nConnection: close\r\n" + headers + "\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void nodes_with_the_same_port_that_are_forwarded_to_one_host_have_cookies_of_their_own(@TempDir Path data)
            throws IOException {
        try (TestRegion region = TestRegion.start(data)) {
            String token = region.as(Town.OPERATOR).headers().getLast();

            assertThat(answer(region, "POST /console/signin", "Authorization: " + token + "\r\n"))
                    .contains("althing-session-" + TestRegion.NODE + "-" + region.base().getPort() + "-8001=");
        }
    }

    @Test
    void behind_a_proxy_with_tls_the_cookie_is_for_https_only(@TempDir Path data) throws IOException {
        try (TestRegion region = TestRegion.start(data)) {
            String token = "Authorization: " + region.as(Town.OPERATOR).headers().getLast() + "\r\n";

            assertThat(answer(region, "POST /console/signin", token + "Origin: https://localhost:8001\r\n"))
                    .contains("althing-session-").containsIgnoringCase("; Secure");
            assertThat(answer(region, "POST /console/signin", token + "Origin: http://localhost:8001\r\n"))
                    .contains("althing-session-").doesNotContainIgnoringCase("; Secure");
        }
    }

    @Test
    void a_link_with_a_stray_percent_sign_is_refused_as_malformed(@TempDir Path data) throws IOException {
        try (TestRegion region = TestRegion.start(data)) {
            assertThat(answer(region, "GET /console/signin?next=%zz", "")).startsWith("HTTP/1.1 400")
                    .contains("malformed-address");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"//evil.example/", "/\\evil.example/", "/\t/evil.example/", "https://evil.example/",
            "evil"})
    void signing_in_leads_to_no_other_host(String next) {
        assertThat(new SignInPage(Town.EU, next).next()).isEqualTo("/");
        assertThat(new SignInPage(Town.EU, "/console/audit?model=a%20b").next())
                .isEqualTo("/console/audit?model=a%20b");
    }

    private static TestRegion closed(Path data) {
        return TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
    }

    /** The header line that the browser sends from then on. */
    private static String signIn(TestRegion region, String token, String headers) throws IOException {
        Matcher cookie = Pattern.compile("althing-session-[^;]+")
                .matcher(answer(region, "POST /console/signin", "Authorization: Bearer " + token + "\r\n" + headers));
        assertThat(cookie.find()).isTrue();
        return "Cookie: " + cookie.group() + "\r\n";
    }

    @Test
    void a_session_whose_token_was_revoked_reads_what_strangers_may_and_no_more(@TempDir Path data)
            throws IOException {
        try (TestRegion region = closed(data)) {
            String token = "/v1/tokens/" + Sha256.of("secret");
            region.as(Town.ADMIN).put(token, "{\"holder\": \"ada\"}");
            String session = signIn(region, "secret", "");
            region.as(Town.ADMIN).delete(token);

            assertThat(answer(region, "GET /healthz", session)).startsWith("HTTP/1.1 200");
            assertThat(answer(region, "GET /v1/cluster", session)).startsWith("HTTP/1.1 401").contains("bad-token");
            assertThat(answer(region, "GET /console/models", session)).startsWith("HTTP/1.1 303");
            assertThat(answer(region, "GET /v1/cluster", session)).as("a page has ended the session")
                    .startsWith("HTTP/1.1 401").doesNotContain("bad-token");
        }
    }

    @Test
    void a_browser_asks_for_a_password_unless_the_request_is_a_scripts(@TempDir Path data) throws IOException {
        try (TestRegion region = closed(data)) {
            assertThat(answer(region, "GET /v1/cluster", "")).contains("Basic realm");
            assertThat(answer(region, "GET /v1/cluster", "X-Requested-With: console\r\n")).startsWith("HTTP/1.1 401")
                    .doesNotContain("Basic realm");
        }
    }

    @Test
    void an_address_that_cannot_be_one_gets_a_page_and_no_json(@TempDir Path data) throws IOException {
        try (TestRegion region = closed(data)) {
            String session = signIn(region, Town.OPERATOR.id(), "");
            for (String path : new String[]{"rollouts/1", "modles", "models/a/b/c", "audit/x",
                    "audit/9007199254740993"}) {
                assertThat(answer(region, "GET /console/" + path, session)).contains("There is nothing here");
            }
        }
    }

    @Test
    void a_page_of_another_site_signs_nobody_out(@TempDir Path data) throws IOException {
        try (TestRegion region = closed(data)) {
            String session = signIn(region, Town.OPERATOR.id(), "");

            assertThat(answer(region, "POST /console/signout", session + "Sec-Fetch-Site: same-site\r\n"))
                    .startsWith("HTTP/1.1 403");
            assertThat(answer(region, "GET /v1/cluster", session)).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void a_second_sign_in_ends_the_first_session(@TempDir Path data) throws IOException {
        try (TestRegion region = closed(data)) {
            String first = signIn(region, Town.ADMIN.id(), "");
            String second = signIn(region, Town.OPERATOR.id(), first);

            assertThat(answer(region, "GET /v1/cluster", first)).startsWith("HTTP/1.1 401");
            assertThat(answer(region, "GET /v1/cluster", second)).startsWith("HTTP/1.1 200");
        }
    }
}
