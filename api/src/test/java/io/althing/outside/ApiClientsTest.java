package io.althing.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.resource.Reply;
import io.althing.resource.TestRegion;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients that others wrote send to a region's API, byte for byte, and what they get. */
class ApiClientsTest {
    private static final byte[] ARTIFACT = "model".getBytes(StandardCharsets.UTF_8);
    @AutoClose
    private static TestRegion region;
    private static String digest;

    @BeforeAll
    static void start(@TempDir Path data) {
        region = TestRegion.start(data);
        for (String name : List.of("digits", "1e3", "007", "1.0")) {
            region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName(name), "", "olga"));
        }
        register("digits", "1.0");
        register("1e3", "true");
        set("digits", "team", "vision");
        set("digits", "-1", "minus");
        set("007", "null", "nothing");
        digest = Blob.of(ARTIFACT).digest().value();
        region.as(Town.OPERATOR).send("PUT", "/v1/artifacts/" + digest,
                HttpRequest.BodyPublishers.ofByteArray(ARTIFACT));
    }

    private static void set(String model, String key, String value) {
        region.propose(Town.OPERATOR, new Command.SetTag(new ModelName(model), key, value));
    }

    private static void register(String model, String version) {
        var like = Town.version(new VersionId(version));
        region.propose(Town.OPERATOR,
                new Command.RegisterVersion(new ModelName(model), like.version(), like.description(),
                        like.artifacts(), like.ioSchema(), like.lineage(), like.metrics()));
    }

    private static String revision() {
        return region.anyone().get("/v1/models/digits/tags/team").etag().replace("\"", "");
    }

    @TestFactory
    Stream<DynamicTest> every_recorded_request_gets_its_right_answer() {
        int count = RecordedRequest.all("0", digest).size();
        assertThat(count).isGreaterThan(60);
        return Stream.iterate(0, i -> i < count, i -> i + 1).map(i -> {
            String name = RecordedRequest.all("0", digest).get(i).name();
            return DynamicTest.dynamicTest(name, () -> {
                RecordedRequest request = RecordedRequest.all(revision(), digest).get(i);
                String answer = request.send(region.base());
                assertThat(answer).startsWith("HTTP/1.1 " + request.wanted().getFirst() + " ");
                request.wanted().stream().skip(1).forEach(text -> assertThat(answer).contains(text));
            });
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1e3", "true", "null", "007", "2026-12-31", "0", "0x1F", "NaN"})
    void a_name_that_reads_like_a_number_or_a_word_of_json_works_on_every_route(String name) {
        var olga = region.as(Town.OPERATOR);
        assertThat(olga.post("/v1/models", "{\"model\":\"" + name + "\"}").status()).isIn(201, 409);
        String model = "/v1/models/" + name;
        register(name, name);
        ok(region.anyone().get(model));
        ok(region.anyone().get(model + "/versions/" + name));
        ok(region.as(Town.node(Town.EU)).post(model + "/versions/" + name + "/confirm", "{\"region\":\"eu-west\"}"));
        ok(olga.put(model + "/tags/" + name, "{\"value\":\"" + name + "\"}"));
        ok(region.anyone().get(model + "/tags/" + name));
        ok(region.anyone().get("/v1/rollouts?model=" + name));
        ok(region.anyone().get("/v1/audit/entries?version=" + name + "&model=" + name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "null", "NaN", "e3"})
    void an_alias_may_be_a_word_of_json(String name) {
        String alias = "/v1/models/digits/aliases/" + name;
        ok(region.as(Town.OPERATOR).with("If-None-Match", "*").put(alias, "{\"version\":\"1.0\"}"));
        assertThat(region.anyone().get(alias).json().getString("version")).isEqualTo("1.0");
    }

    private static void ok(Reply reply) {
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    }

    /** Java's client asks to go over to HTTP/2 with its first request, which has a body. */
    @Test
    void a_client_that_prefers_http_2_speaks_http_1_and_makes_a_model_with_its_first_request() throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> made = client.send(HttpRequest.newBuilder(region.base().resolve("/v1/models"))
                    .header("Authorization", "Bearer olga").header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"model\":\"by-http-2\"}")).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
            assertThat(made.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT /v1/artifacts/DIGEST HTTP/1.1;Expect: 100-continue;Content-Length: 300000000                     | 401
            POST /v1/models HTTP/1.1;Expect: 100-continue;Content-Length: 300000000;Content-Type: application/json | 401
            POST /v1/models HTTP/1.1;Authorization: Bearer olga;Expect: 100-continue;Content-Length: 300000000;Content-Type: application/json | 413
            POST /v1/models HTTP/1.1;Expect: tea;Content-Length: 2;Content-Type: application/json                | 417
            GET /v1/models?pageToken=LONG HTTP/1.1                                                               | 414
            GET /v1/models HTTP/1.1;Cookie: LONG;Cookie: LONG;Cookie: LONG;Cookie: LONG                          | 431
            GET /v1/models HTTP/1.1;Content-Length: 99999999999999999999                                         | 400
            tea                                                                                                  | 400
            """)
    void a_request_that_cannot_be_taken_is_answered_before_its_body_is_sent(String head, int status) {
        String lines = head.strip().replace(";", "\r\n").replace("DIGEST", digest)
                .replace("LONG", "x".repeat(9000));
        String answer = new RecordedRequest(head, lines + "\r\nHost: here", new byte[0], List.of()).send(region.base());
        assertThat(answer).matches("(?s)HTTP/1[.][01] " + status + " .*").contains("application/problem+json",
                "\"detail\":\"", "Althing-Region: eu-west");
        assertThat(answer.toLowerCase(java.util.Locale.ROOT)).contains("connection: close");
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1", "[::1]"})
    void a_machine_that_has_only_ipv6_serves_the_api(String host, @TempDir Path data) throws Exception {
        byte[] loopback = new byte[16];
        loopback[15] = 1;
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByAddress(loopback)) != null);
        try (var six = TestRegion.start(data, store -> store, Settings.on(host, 0));
                var client = HttpClient.newHttpClient()) {
            URI health = URI.create("http://[::1]:" + six.base().getPort() + "/healthz");
            assertThat(client.send(HttpRequest.newBuilder(health).build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode()).isEqualTo(200);
        }
    }

    @Test
    void a_repeated_request_that_allows_several_revisions_is_done_once() {
        var once = region.as(Town.OPERATOR).with("If-Match", "*").with("Idempotency-Key", "whichever");
        set("digits", "twice", "0");
        Reply first = once.put("/v1/models/digits/tags/twice", "{\"value\":\"1\"}");
        Reply again = once.put("/v1/models/digits/tags/twice", "{\"value\":\"1\"}");
        ok(first);
        assertThat(again.header("Althing-Index")).isEqualTo(first.header("Althing-Index"));
    }
}
