package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.althing.http.Anonymous;
import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class BadInputTest {
    /** The public key of RFC 8032 section 7.1, test 1. */
    static final String KEY = "11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=";

    private static final String TAG = "/v1/models/digits/tags/team";
    private static final String VERSION = """
            {"version": "v9", "artifacts": [{"name": "m", "format": "onnx", "digest": "%s", "size": 3}],
             "ioSchema": {"inputs": [{"name": "in", "datatype": "FP32", "shape": [-1, 64]}],
                          "outputs": [{"name": "out", "datatype": "FP32", "shape": [-1, 10]}]}}""";
    @AutoClose
    private static TestRegion region;

    @BeforeAll
    static void start(@TempDir Path data) {
        var small = new Settings("127.0.0.1", 0, 1, 4096, Duration.ofSeconds(10), Duration.ofSeconds(5), 10,
                Duration.ofSeconds(15), Anonymous.EVERYTHING, Optional.empty(), Optional.empty());
        region = TestRegion.start(data, store -> store, small);
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        region.propose(Town.OPERATOR, Town.version(Town.V1));
    }

    private static Ask olga() {
        return region.as(Town.OPERATOR);
    }

    private static void refused(Reply reply, int status, String kind) {
        assertThat(reply.status()).as(reply.body()).isEqualTo(status);
        assertThat(reply.problem()).isEqualTo(kind);
        assertThat(reply.header("Althing-Region")).contains("eu-west");
    }

    private static void names(Reply reply, String field) {
        assertThat(reply.json().getString("field")).as(reply.body()).isEqualTo(field);
        assertThat(reply.json().getString("detail")).contains(field);
    }

    @Test
    void a_made_up_method_makes_no_new_series() throws Exception {
        for (int i = 0; i < 20; i++) {
            var request = HttpRequest.newBuilder(region.base().resolve("/v1/models"))
                    .method("M" + i, HttpRequest.BodyPublishers.noBody()).build();
            assertThat(HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(405);
        }
        assertThat(region.anyone().get("/metrics").body()).contains("method=\"other\"")
                .doesNotContain("method=\"M");
    }

    @Test
    void a_caller_without_a_token_is_refused_before_it_has_sent_its_body() throws Exception {
        try (var caller = new Socket(InetAddress.getLoopbackAddress(), region.base().getPort())) {
            caller.setSoTimeout(10_000);
            caller.getOutputStream().write(("POST /v1/models HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
                    + "Content-Length: 1000000\r\n\r\n{").getBytes(StandardCharsets.US_ASCII));
            byte[] start = caller.getInputStream().readNBytes(12);
            assertThat(new String(start, StandardCharsets.US_ASCII)).isEqualTo("HTTP/1.1 401");
        }
    }

    @Test
    void a_faulty_chunk_is_not_logged_as_a_bug() throws Exception {
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger("io.althing.http.Failures");
        lines.start();
        log.addAppender(lines);
        try (var caller = new Socket(InetAddress.getLoopbackAddress(), region.base().getPort())) {
            caller.setSoTimeout(10_000);
            caller.getOutputStream().write(("POST /v1/models HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
                    + "Authorization: Bearer " + Town.OPERATOR.id()
                    + "\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{\r\nzz\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            caller.getInputStream().readAllBytes();
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).noneMatch(line -> line.getLevel().equals(Level.ERROR));
    }

    @Test
    void malformed_json_is_named_by_line_and_column() {
        for (Reply reply : new Reply[]{olga().put(TAG, "{\"value\":\n  oops}"),
                olga().post("/v1/models", "{\"model\":\n  oops}")}) {
            refused(reply, 400, "malformed-json");
            assertThat(reply.json().getString("line")).isEqualTo("2");
            assertThat(reply.json().getString("column")).isNotEmpty();
        }
        refused(olga().post("/v1/models", "[1, 2]"), 400, "malformed-json");
        refused(olga().post("/v1/models", "{\"model\": null}"), 400, "malformed-json");
        refused(olga().post("/v1/models", "{\"model\": \"a\", \"model\": \"b\"}"), 400, "malformed-json");
    }

    @Test
    void the_mark_that_editors_put_before_a_text_does_not_matter() {
        assertThat(olga().put(TAG, "\uFEFF{\"value\": \"x\"}").status())
                .isEqualTo(olga().put(TAG, "{\"value\": \"x\"}").status());
        refused(olga().put(TAG, "\uFEFF{oops}"), 400, "malformed-json");
    }

    @Test
    void json_of_any_depth_is_answered() {
        for (int depth : new int[]{998, 1_000, 2_000}) {
            refused(olga().post("/v1/models", "{\"model\":" + "[".repeat(depth) + "]".repeat(depth) + "}"), 400,
                    "malformed-json");
        }
    }

    @Test
    void an_unknown_field_is_named() {
        Reply tag = olga().put(TAG, "{\"value\": \"x\", \"colour\": \"red\"}");
        refused(tag, 400, "unknown-field");
        names(tag, "colour");
        Reply model = olga().post("/v1/models", "{\"model\": \"m\", \"colour\": \"red\"}");
        refused(model, 400, "unknown-field");
        names(model, "colour");
        Reply nested = olga().post("/v1/models/digits/versions",
                VERSION.formatted("a".repeat(64)).replace("\"size\": 3", "\"size\": 3, \"colour\": 1"));
        refused(nested, 400, "unknown-field");
        names(nested, "artifacts[0].colour");
    }

    @Test
    void a_missing_field_and_a_wrong_type_are_named() {
        Reply missing = olga().put(TAG, "{}");
        refused(missing, 422, "invalid-field");
        names(missing, "value");
        Reply typed = olga().put(TAG, "{\"value\": 7}");
        refused(typed, 422, "invalid-field");
        names(typed, "value");
        Reply model = olga().post("/v1/models", "{}");
        refused(model, 422, "invalid-field");
        names(model, "model");
        Reply size = olga().post("/v1/models/digits/versions",
                VERSION.formatted("a".repeat(64)).replace("\"size\": 3", "\"size\": \"big\""));
        refused(size, 422, "invalid-field");
        names(size, "artifacts[0].size");
    }

    @Test
    void a_digest_that_is_none_is_refused() {
        Reply registered = olga().post("/v1/models/digits/versions", VERSION.formatted("cafe"));
        refused(registered, 422, "invalid-field");
        assertThat(registered.json().getString("field")).contains("digest");
        refused(region.anyone().get("/v1/artifacts/cafe"), 422, "invalid-field");
        refused(region.anyone().get("/v1/blobs/cafe"), 422, "invalid-field");
    }

    @Test
    void a_text_beyond_its_bound_is_refused_with_field_and_limit() {
        Reply abort = olga().post("/v1/rollouts/01JAAAAAAAAAAAAAAAAAAAAA90/abort",
                "{\"reason\": \"" + "x".repeat(1_001) + "\"}");
        refused(abort, 422, "invalid-field");
        names(abort, "reason");
        assertThat(abort.json().getString("detail")).contains("at most 1000 characters");
    }

    @Test
    void a_revision_that_nothing_ever_has_is_refused_and_the_registry_goes_on() {
        refused(olga().with("If-Match", "\"999999999999999999\"").put("/v1/models/digits/aliases/champion",
                "{\"version\": \"v1\"}"), 412, "stale-revision");
        assertThat(olga().put(TAG, "{\"value\": \"still here\"}").status()).isEqualTo(200);
    }

    @Test
    void a_body_that_is_too_large_is_refused() {
        String large = "{\"value\": \"" + "x".repeat(10_000) + "\"}";
        refused(olga().put(TAG, large), 413, "too-large");
        refused(olga().post("/v1/models", large), 413, "too-large");
    }

    @Test
    void a_body_of_another_kind_is_refused() {
        var text = HttpRequest.BodyPublishers.ofString("value=x");
        refused(olga().with("Content-Type", "text/plain").send("PUT", TAG, text), 415, "unsupported-media-type");
        refused(olga().with("Content-Type", "application/x-www-form-urlencoded").send("POST", "/v1/models",
                HttpRequest.BodyPublishers.ofString("{\"model\": \"m\"}")), 415, "unsupported-media-type");
    }

    @Test
    void a_name_that_is_none_is_refused() {
        refused(olga().put("/v1/models/digits/tags/a%20b", "{\"value\": \"x\"}"), 422, "invalid-field");
        refused(olga().post("/v1/models", "{\"model\": \"../etc\"}"), 422, "invalid-field");
        refused(region.anyone().get("/v1/rollouts/17"), 422, "invalid-field");
        refused(region.anyone().get("/v1/policy-sets/minus-one"), 422, "invalid-field");
    }

    @Test
    void a_version_registered_twice_is_refused() {
        Reply again = olga().post("/v1/models/digits/versions",
                VERSION.formatted("a".repeat(64)).replace("v9", "v1"));
        refused(again, 409, "already-exists");
        assertThat(again.json().getString("detail")).contains("v1");
    }

    @Test
    void a_change_that_needs_a_revision_says_so() {
        refused(olga().put("/v1/models/digits/aliases/champion", "{\"version\": \"v1\"}"), 428, "revision-required");
        refused(olga().with("If-Match", "\"77\"").put("/v1/models/digits/aliases/champion", "{\"version\": \"v1\"}"),
                412,
                "stale-revision");
        Reply unquoted = olga().with("If-Match", "77").put("/v1/models/digits/aliases/champion",
                "{\"version\": \"v1\"}");
        refused(unquoted, 422, "invalid-field");
        names(unquoted, "If-Match");
    }

    @Test
    void nobody_changes_anything_without_a_token() {
        Reply tag = region.anyone().put(TAG, "{\"value\": \"x\"}");
        refused(tag, 401, "authentication-required");
        assertThat(tag.header("WWW-Authenticate")).contains("Bearer");
        refused(region.anyone().post("/v1/models", "{\"model\": \"m\"}"), 401, "authentication-required");
        refused(region.anyone().post("/v1/cluster/snapshot", ""), 401, "authentication-required");
        refused(region.anyone().send("PUT", "/v1/artifacts/" + "a".repeat(64),
                HttpRequest.BodyPublishers.ofString("x")),
                401, "authentication-required");
        refused(region.anyone().with("Authorization", "Bearer stolen").get("/v1/models"), 401, "bad-token");
    }

    @Test
    void a_wrong_role_is_refused() {
        refused(region.as(Town.APPROVER).put(TAG, "{\"value\": \"x\"}"), 403, "not-permitted");
        refused(olga().post("/v1/cluster/snapshot", ""), 403, "not-permitted");
        refused(region.as(Town.agent(Town.AP)).post("/v1/models/digits/versions/v1/confirm",
                "{\"region\": \"eu-west\"}"),
                403, "not-permitted");
        refused(region.as(Town.APPROVER).send("PUT", "/v1/artifacts/" + "a".repeat(64),
                HttpRequest.BodyPublishers.ofString("x")), 403, "not-permitted");
    }

    @Test
    void unknown_paths_and_methods_are_problems_too() {
        refused(region.anyone().get("/v2/models"), 404, "no-such-path");
        refused(region.anyone().get("/nowhere"), 404, "no-such-path");
        refused(olga().delete("/v1/models"), 405, "method-not-allowed");
        refused(olga().post("/v1/models/digits/tags/team", "{}"), 405, "method-not-allowed");
        refused(region.anyone().get("/v1/models/nobody"), 404, "not-found");
        refused(olga().put("/v1/models/nobody/tags/team", "{\"value\": \"x\"}"), 404, "not-found");
    }

    @Test
    void a_node_of_a_region_that_is_none_never_joins_the_group() {
        Reply learner = region.as(Town.ADMIN).post("/v1/cluster/learners",
                "{\"node\": \"node-mars-1\", \"region\": \"mars\", \"peer\": \"127.0.0.1:9\"}");
        refused(learner, 422, "invalid-field");
        assertThat(learner.json().getString("detail")).contains("mars", "ap-south, eu-west, us-east");
        assertThat(region.membership().done()).isEmpty();
        refused(region.as(Town.ADMIN).delete("/v1/cluster/members/node-mars-1"), 404, "not-found");
    }

    @Test
    void a_node_whose_address_has_no_port_never_joins_the_group() {
        refused(region.as(Town.ADMIN).post("/v1/cluster/learners",
                "{\"node\": \"node-eu-2\", \"region\": \"eu-west\", \"peer\": \"127.0.0.1\"}"), 422, "invalid-field");
        assertThat(region.membership().done()).isEmpty();
    }

    @Test
    void bad_conditions_are_named() {
        names(region.anyone().get("/v1/models?consistency=maybe"), "consistency");
        names(region.anyone().get("/v1/models?pageSize=0"), "pageSize");
        names(region.anyone().get("/v1/models?pageSize=many"), "pageSize");
        names(region.anyone().get("/v1/models?pageToken=!"), "pageToken");
        names(region.anyone().with("Althing-Deadline-Ms", "soon").get("/v1/models"), "Althing-Deadline-Ms");
        names(region.anyone().with("Last-Event-ID", "x").get("/v1/events"), "Last-Event-ID");
        names(olga().with("Idempotency-Key", "a".repeat(200)).put(TAG, "{\"value\": \"x\"}"), "Idempotency-Key");
    }

    @Test
    void a_region_gets_no_key_by_which_nothing_could_be_verified() {
        Ask admin = region.as(Town.ADMIN);
        for (String key : new String[]{"not a key", "AAAA", "MCowBQYDK2VwAyEA" + KEY}) {
            assertThat(admin.put("/v1/regions/eu-west/keys", "{\"publicKeys\": [\"" + key + "\"]}").problem())
                    .isEqualTo("invalid-field");
            assertThat(admin.post("/v1/regions", "{\"region\": \"sa-east\", \"publicKey\": \"" + key + "\"}").body())
                    .contains("invalid-field", "Ed25519");
        }
    }
}
