package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Anonymous;
import io.althing.http.Contract;
import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What strangers find closed; see SECURITY.md. */
class ClosedDoorsTest {
    private static final Set<String> OPEN = Set.of("/healthz", "/readyz", "/docs", "/openapi.yaml",
            "/audit/add-checkpoint");
    private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "patch");

    private static TestRegion region(Path data, Anonymous strangers) {
        return TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0).with(strangers));
    }

    /** Every operation the document names, as somebody without a token asks for it. */
    private static List<String> answered(TestRegion region) {
        return answered(region, "");
    }

    /** @param detour put before each path, and ending there where it began */
    private static List<String> answered(TestRegion region, String detour) {
        var answered = new ArrayList<String>();
        Contract.tree().getJsonObject("paths").forEach(path -> ((JsonObject) path.getValue()).forEach(method -> {
            if (METHODS.contains(method.getKey())) {
                String address = path.getKey().replaceAll("[{][^}]*}", "1");
                if (status(URI.create(region.base() + detour + address),
                        method.getKey().toUpperCase(Locale.ROOT)) != 401) {
                    answered.add(path.getKey());
                }
            }
        }));
        return answered;
    }

    private static int status(URI address, String method) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<InputStream> answer = client.send(
                    HttpRequest.newBuilder(address).method(method, BodyPublishers.noBody()).build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            // the body of an event stream has no end to wait for
            answer.body().close();
            return answer.statusCode();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(method + " " + address, e);
        }
    }

    @Test
    void a_stranger_reads_and_changes_nothing_but_learns_whether_the_node_is_well(@TempDir Path data) {
        try (TestRegion region = region(data, Anonymous.NOTHING)) {
            assertThat(answered(region)).allMatch(OPEN::contains).contains("/healthz");
            assertThat(status(region.base().resolve("/healthz/"), "GET")).isEqualTo(200);
            assertThat(region.as(Town.APPROVER).get("/v1/models").status()).isEqualTo(200);
        }
    }

    @Test
    void a_cache_before_the_node_keeps_only_what_everybody_may_read(@TempDir Path data, @TempDir Path more) {
        try (TestRegion closed = region(data, Anonymous.NOTHING); TestRegion open = region(more, Anonymous.AUDIT_LOG)) {
            for (String path : List.of("/audit/tile/entries/000.p/1", "/audit/tile/0/000.p/1", "/v1/models")) {
                assertThat(closed.as(Town.OPERATOR).get(path).header("Cache-Control").orElseThrow()).as(path)
                        .startsWith("private, ").doesNotContain("public");
            }
            assertThat(open.anyone().get("/audit/tile/entries/000.p/1").header("Cache-Control").orElseThrow())
                    .startsWith("public, ");
        }
    }

    @Test
    void a_stranger_can_be_shown_the_audit_log_alone(@TempDir Path data) {
        try (TestRegion region = region(data, Anonymous.AUDIT_LOG)) {
            assertThat(answered(region)).allMatch(path -> OPEN.contains(path) || path.startsWith("/audit/"))
                    .contains("/audit/policy");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/audit/..", "/audit/%2e%2e", "/audit/tile/../..", "/docs/..", "/console/..", "/."})
    void a_detour_in_an_address_opens_nothing_to_a_stranger(String detour, @TempDir Path data) {
        try (TestRegion region = region(data, Anonymous.AUDIT_LOG)) {
            assertThat(answered(region, detour)).allMatch(path -> OPEN.contains(path) || path.startsWith("/audit/"));
        }
    }

    @Test
    void a_detour_in_an_address_does_not_lead_past_a_condition(@TempDir Path data) {
        try (TestRegion region = region(data, Anonymous.NOTHING)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Ask olga = region.as(Town.OPERATOR).with("If-Match", "\"999\"");
            for (String detour : List.of("", "/console/..")) {
                assertThat(olga.put(detour + "/v1/models/digits/tags/x", "{\"value\": \"1\"}").status()).as(detour)
                        .isEqualTo(412);
            }
        }
    }

    @Test
    void signing_in_leads_to_pages_of_this_node_only(@TempDir Path data) {
        try (TestRegion region = region(data, Anonymous.NOTHING)) {
            for (String elsewhere : List.of("//example.com", "/%5Cexample.com", "/%09/example.com", "javascript:1")) {
                assertThat(region.anyone().get("/console/signin?next=" + elsewhere).body()).contains("data-next=\"/\"");
            }
            assertThat(region.anyone().get("/console/signin?next=/console/audit%3Ffrom=1").body())
                    .contains("data-next=\"/console/audit?from=1\"");
        }
    }

    @Test
    void a_foreign_web_page_cannot_use_the_password_a_browser_remembers(@TempDir Path data) {
        try (TestRegion region = region(data, Anonymous.NOTHING)) {
            Ask page = region.as(Town.ADMIN).with("Sec-Fetch-Site", "cross-site");
            assertThat(page.post("/v1/models", "{\"model\":\"theirs\"}").status()).isEqualTo(403);
            assertThat(page.get("/v1/models").status()).as("a link").isEqualTo(200);
        }
    }

    @Test
    void a_foreign_form_is_refused_where_the_browser_names_only_its_origin(@TempDir Path data) {
        try (TestRegion region = region(data, Anonymous.NOTHING)) {
            String abort = "/v1/rollouts/01JAAAAAAAAAAAAAAAAAAAAA00/abort";
            for (String origin : List.of("http://example.com", "null")) {
                assertThat(region.anyone().with("Origin", origin).send("POST", abort, BodyPublishers.noBody()).body())
                        .contains("another site");
            }
            assertThat(region.anyone().with("Origin", region.base().toString())
                    .send("POST", abort, BodyPublishers.noBody()).status()).isEqualTo(401);
        }
    }
}
