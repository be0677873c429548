package io.althing.cli;

import static io.althing.cli.AuditCommandsTest.entries;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.json.Json;
import io.althing.audit.proof.AuditLog;
import io.althing.cli.AuditCommandsTest.Site;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditOfRegionsTest extends AuditRegionsSetUp {
    private static final byte[] BLOB = {1, 2, 3};

    private static void answer(Site site, String path, int status, byte[] given) {
        byte[] body = status == 200 && path.matches("/v1/audit/(entries|archive)")
                ? WholeAnswers.to("GET " + path, new String(given, StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8)
                : given;
        site.server().createContext(path, exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Retry-After", "0");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    /** Lets the first request pass, then each third. */
    private static void limit(Site site, String path, int status, Function<String, Path> files) {
        var requests = new AtomicInteger();
        site.server().createContext(path, exchange -> {
            try (exchange) {
                if (requests.getAndIncrement() % 3 == 0) {
                    byte[] body = Files.readAllBytes(files.apply(exchange.getRequestURI().getPath()));
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                } else {
                    exchange.getResponseHeaders().set("Retry-After", "0");
                    exchange.sendResponseHeaders(status, -1);
                }
            }
        });
    }

    @Test
    void entries_that_no_checkpoint_has_covered_for_long_are_not_left_out_in_silence() throws IOException {
        answer(region("us-east", entries(3, "digits")), "/v1/audit/entries", 200,
                "{\"items\":[{\"entry\":{\"time\":\"2020-02-01T00:00:00Z\"}}]}".getBytes(StandardCharsets.UTF_8));
        for (List<String> command : List.of(List.of("verify"), List.of("export", "--out", at("all.jsonl")),
                List.of("export", "--format", "bundle", "--out", at("b")), List.of("report", "--out", at("r.html")))) {
            assertThat(audit(command.toArray(String[]::new))).as(said.toString()).isZero();
            assertThat(said.toString()).contains("warning: us-east has entries since 2020-02-01T00:00:00Z");
        }
        assertThat(audit("export", "--until", "2020-02-01")).isZero();
        assertThat(said.toString()).doesNotContain("warning");
    }

    @Test
    void a_region_that_is_cut_off_at_the_same_checkpoint_does_not_hide_the_later_entries_of_others()
            throws IOException {
        region("ap-south", entries(3, "digits")).server().createContext("/v1/audit/entries", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.getResponseHeaders().set("Althing-Staleness-Ms", "60000");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"items\":[]}".getBytes(StandardCharsets.UTF_8));
            }
        });
        answer(region("us-east", entries(3, "digits")), "/v1/audit/entries", 200,
                "{\"items\":[{\"entry\":{\"time\":\"2020-02-01T00:00:00Z\"}}]}".getBytes(StandardCharsets.UTF_8));
        for (List<String> command : List.of(List.of("verify"), List.of("export", "--out", at("all.jsonl")),
                List.of("export", "--format", "bundle", "--out", at("b")), List.of("report", "--out", at("r.html")))) {
            assertThat(audit(command.toArray(String[]::new))).as(said.toString()).isZero();
            assertThat(said.toString()).containsOnlyOnce("warning: us-east has entries since 2020-02-01T00:00:00Z");
        }
    }

    @Test
    void a_first_region_without_a_quorum_is_asked_once_however_many_pages_the_entries_fill() throws IOException {
        var asked = new AtomicInteger();
        region("ap-south", entries(3, "digits")).server().createContext("/v1/audit/entries", exchange -> {
            try (exchange) {
                asked.incrementAndGet();
                exchange.sendResponseHeaders(503, -1);
            }
        });
        answer(region("us-east", entries(3, "digits")), "/v1/audit/entries", 200,
                "{\"items\":[{\"auditIndex\":1}],\"nextPageToken\":\"more\"}".getBytes(StandardCharsets.UTF_8));

        assertThat(audit("entries", "--limit", "3")).as(said.toString()).isZero();
        assertThat(asked).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "yaml"})
    void a_search_prints_each_page_before_it_asks_for_the_next_and_all_as_one_list(String format) throws IOException {
        var printed = new CopyOnWriteArrayList<String>();
        var item = Map.of("entry", Map.of("events", List.of(Map.of("type", "tag-set"))));
        region("us-east", entries(3, "digits")).server().createContext("/v1/audit/entries", exchange -> {
            try (exchange) {
                printed.add(said.toString());
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 0);
                JsonNodes.mapper().writeValue(exchange.getResponseBody(), printed.size() == 1
                        ? Map.of("items", List.of(item, item), "nextPageToken", "more")
                        : Map.of("items", List.of(item)));
            }
        });

        assertThat(audit("entries", "-o", format)).isZero();
        assertThat(printed.getLast()).contains("tag-set");
        var all = List.of(item, item, item);
        assertThat(said.toString().strip())
                .isEqualTo(format.equals("json") ? JsonNodes.pretty(all) : JsonNodes.yaml(all));
    }

    @Test
    void a_search_says_when_its_limit_has_cut_it_short() throws IOException {
        answer(region("us-east", entries(3, "digits")), "/v1/audit/entries", 200,
                "{\"items\":[{\"auditIndex\":1}],\"nextPageToken\":\"more\"}".getBytes(StandardCharsets.UTF_8));

        assertThat(audit("entries", "--limit", "3", "-o", "json")).isZero();
        assertThat(said.toString()).containsOnlyOnce("raise --limit");
    }

    @Test
    void a_misspelt_action_or_event_is_not_taken_in_silence_for_one_that_never_happened() throws IOException {
        answer(region("us-east", entries(3, "digits")), "/v1/audit/entries", 200,
                "{\"items\":[]}".getBytes(StandardCharsets.UTF_8));
        assertThat(audit("report", "--action", "rollback", "--out", at("r.html"))).isZero();
        assertThat(said.toString()).containsOnlyOnce("warning: --action rollback").contains("rollback-model");
        for (String command : List.of("export", "entries")) {
            assertThat(audit(command, "--event", "rolled-back")).isZero();
            assertThat(said.toString()).containsOnlyOnce("warning: --event rolled-back").contains("model-rolled-back")
                    .doesNotContain("--limit");
        }
        assertThat(audit("export", "--action", "rollback-model", "--event", "model-rolled-back")).isZero();
        assertThat(said.toString()).doesNotContain("warning");
    }

    @Test
    void a_bundle_has_the_blobs_that_a_region_which_is_cut_off_lacks_or_says_that_it_has_not() throws IOException {
        AuditLog log = entries(2, "digits");
        log.append(Json.object(Map.of("blobs", Json.array(List.of(Json.string(Sha256.of(BLOB).value()))))));
        answer(region("us-east", entries(2, "digits")), "/v1/blobs/", 404, new byte[]{'{', '}'});
        answer(region("eu-west", log), "/v1/blobs/", 200, BLOB);

        assertThat(audit("export", "--format", "bundle", "--out", at("whole"))).as(said.toString()).isZero();
        assertThat(home.resolve("whole/blobs/" + Sha256.of(BLOB))).hasBinaryContent(BLOB);
        assertThat(said.toString()).doesNotContain("warning");

        assertThat(audit("export", "--format", "bundle", "--dir", at("eu-west"), "--out", at("bare"))).isZero();
        assertThat(said.toString()).contains("warning: 1 of the blobs");

        said.getBuffer().setLength(0);
        Files.writeString(home.resolve("whole/blobs/" + Sha256.of(BLOB)), "damaged");
        assertThat(audit("export", "--format", "bundle", "--dir", at("whole"), "--out", at("again"))).isZero();
        assertThat(said.toString()).contains("warning: 1 of the blobs");
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void an_export_waits_for_a_rate_limit(int status) throws IOException {
        AuditLog log = entries(2, "digits");
        log.append(Json.object(Map.of("blobs", Json.array(List.of(Json.string(Sha256.of(BLOB).value()))))));
        Path blob = Files.write(home.resolve("blob"), BLOB);
        Site site = region("us-east", log);
        site.server().removeContext("/audit/");
        limit(site, "/", status,
                path -> path.startsWith("/v1/") ? blob : home.resolve(path.replace("/audit/", "us-east/")));

        assertThat(audit("export", "--format", "bundle", "--out", at("whole"))).as(said.toString()).isZero();
        assertThat(home.resolve("whole/blobs/" + Sha256.of(BLOB))).hasBinaryContent(BLOB);
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 502})
    void an_export_waits_for_a_rate_limit_although_the_next_region_is_behind_or_down(int status) throws IOException {
        AuditLog log = entries(2, "digits");
        log.append(Json.object(Map.of("blobs", Json.array(List.of(Json.string(Sha256.of(BLOB).value()))))));
        Path blob = Files.write(home.resolve("blob"), BLOB);
        Site site = region("us-east", log);
        site.server().removeContext("/audit/");
        limit(site, "/", 429,
                path -> path.startsWith("/v1/") ? blob : home.resolve(path.replace("/audit/", "us-east/")));
        answer(region("eu-west", entries(2, "digits")), "/v1/blobs/", status, new byte[]{'{', '}'});

        assertThat(audit("export", "--format", "bundle", "--out", at("whole"))).as(said.toString()).isZero();
        assertThat(home.resolve("whole/blobs/" + Sha256.of(BLOB))).hasBinaryContent(BLOB);
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void a_log_that_is_named_by_its_address_is_read_through_a_rate_limit(int status) throws IOException {
        Site site = region("us-east", entries(3, "digits"));
        site.server().removeContext("/audit/");
        limit(site, "/", status, path -> home.resolve(path.replace("/audit/", "us-east/")));

        assertThat(audit("verify", "--url", site.address() + "/audit")).as(said.toString()).isZero();
    }

    @Test
    void a_blob_that_cannot_be_read_now_is_not_taken_for_missing() throws IOException {
        AuditLog log = entries(2, "digits");
        log.append(Json.object(Map.of("blobs", Json.array(List.of(Json.string(Sha256.of(BLOB).value()))))));
        answer(region("us-east", log), "/v1/blobs/", 429, new byte[]{'{', '}'});
        answer(region("eu-west", log), "/v1/blobs/", 401, new byte[]{'{', '}'});

        assertThat(audit("export", "--format", "bundle", "--via", "us-east", "--out", at("busy")))
                .isEqualTo(ExitCode.UNREACHABLE);
        assertThat(said.toString()).contains("429");
        assertThat(audit("export", "--format", "bundle", "--via", "eu-west", "--out", at("stranger"))).isZero();
        assertThat(said.toString()).contains("warning: 1 of the blobs");
    }

    @Test
    void an_export_that_could_not_read_everything_can_be_repeated_into_the_same_directory() throws IOException {
        AuditLog log = entries(2, "digits");
        log.append(Json.object(Map.of("blobs", Json.array(List.of(Json.string(Sha256.of(BLOB).value()))))));
        answer(region("us-east", log), "/v1/blobs/", 500, new byte[]{'{', '}'});
        answer(region("eu-west", log), "/v1/blobs/", 200, BLOB);
        Files.createSymbolicLink(home.resolve("link"), Files.createDirectory(home.resolve("volume")));

        for (String out : List.of(at("new"), at("link"))) {
            assertThat(audit("export", "--format", "bundle", "--via", "us-east", "--out", out))
                    .isEqualTo(ExitCode.UNREACHABLE);
            assertThat(audit("export", "--format", "bundle", "--via", "eu-west", "--out", out)).as(said.toString())
                    .isZero();
            assertThat(audit("export", "--format", "bundle", "--via", "us-east", "--out", out))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(Path.of(out, "blobs", Sha256.of(BLOB).value())).hasBinaryContent(BLOB);
        }
    }

    @Test
    void a_region_is_asked_although_the_working_directory_has_a_directory_of_its_name() throws IOException {
        assertThat(Path.of("src")).isDirectory();
        answer(region("src", entries(3, "digits")), "/v1/audit/archive", 200, new byte[]{'{', '}'});
        assertThat(audit("archive", "check")).as(said.toString()).isZero();
        assertThat(said.toString()).contains("src: all 3 entries are served");
        assertThat(audit("diff", "src", at("src"))).as(said.toString()).isZero();
    }

    @Test
    void a_monitor_that_is_cut_off_with_one_region_raises_no_alarm() throws IOException {
        region("us-east", entries(2, "digits"));
        Site second = region("eu-west", entries(2, "digits"));
        region("ap-south", entries(2, "digits")).close();
        Files.copy(Path.of(published("seen", entries(3, "digits")), "checkpoint"), home.resolve("kept"));
        assertThat(audit("watch", "--once", "--state", at("kept"))).as("a majority lacks an entry")
                .isEqualTo(ExitCode.REFUSED);
        second.close();
        assertThat(audit("watch", "--once", "--state", at("kept"))).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(said.toString()).doesNotContain("ALARM");
    }

    @Test
    void a_good_copy_is_not_overwritten_by_a_region_whose_entries_were_changed_under_the_same_tiles()
            throws IOException {
        region("us-east", entries(3, "digits"));
        String bundle = "tile/entries/000.p/3";
        Files.write(home.resolve("us-east").resolve(bundle),
                Files.readAllBytes(Path.of(published("other", entries(3, "others")), bundle)));
        String copy = published("copy", entries(3, "digits"));

        assertThat(audit("fetch", copy)).isEqualTo(ExitCode.REFUSED);
        assertThat(audit("verify", "--dir", copy)).as(said.toString()).isZero();
        assertThat(audit("fetch", at("new"))).as("the damaged log can be kept as evidence").isZero();
    }

    @Test
    void a_bundle_still_verifies_after_a_region_that_did_not_sign_it_was_removed() throws IOException {
        String log = published("log", entries(2, "digits"));
        assertThat(audit("export", "--format", "bundle", "--dir", log, "--out", at("bundle"))).isZero();
        Files.write(home.resolve("trust/2.tlog-policy"), AuditCommandsTest.policy().text().lines()
                .filter(line -> !line.startsWith("witness us-east")).map(line -> line.replace(" us-east", ""))
                .toList());

        assertThat(audit("verify", "--dir", at("bundle"))).as(said.toString()).isZero();
        assertThat(audit("verify", "--dir", at("bundle"), "--policy", at("trust"))).isZero();
        assertThat(said.toString()).contains("an earlier version of the trust policy");
        assertThat(audit("verify", "--dir", at("bundle"), "--policy", at("trust/2.tlog-policy")))
                .as("the bundle's own policy vouches for no key").isEqualTo(ExitCode.REFUSED);
    }

    @Test
    @Timeout(10)
    void a_monitor_whose_token_has_expired_ends_instead_of_staying_blind() throws IOException {
        answer(region("us-east", entries(2, "digits")), "/audit/checkpoint", 401, new byte[]{'{', '}'});
        region("eu-west", entries(2, "digits")).close();

        assertThat(audit("watch", "--every", "60", "--state", at("kept"))).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(said.toString()).contains("us-east refuses the token").doesNotContain("ALARM");
    }

    @Test
    void a_refused_token_is_named_and_not_taken_for_a_damaged_log() throws IOException {
        answer(region("us-east", entries(2, "digits")), "/audit/checkpoint", 401, new byte[]{'{', '}'});
        for (List<String> command : List.of(List.of("verify"), List.of("export"), List.of("fetch", at("copy")))) {
            assertThat(audit(command.toArray(String[]::new))).isEqualTo(ExitCode.UNREACHABLE);
            assertThat(said.toString()).contains("answered 401: the token is missing or not valid");
        }
    }

    @Test
    void a_program_gets_the_error_of_each_region_as_json() throws IOException {
        answer(region("us-east", entries(2, "digits")), "/v1/audit/archive", 409,
                "{\"title\":\"Not now\",\"status\":409,\"detail\":\"no store\"}".getBytes(StandardCharsets.UTF_8));
        for (String command : List.of("show", "check")) {
            assertThat(audit("archive", command, "-o", "json")).isEqualTo(ExitCode.REFUSED);
            assertThat(said.toString()).contains("{\"region\":\"us-east\",\"exitCode\":1,\"detail\":\"no store\"")
                    .doesNotContain("althing: ");
        }
    }

    @Test
    void the_error_of_a_region_names_it_once() throws IOException {
        Site site = region("us-east", entries(2, "digits"));
        answer(site, "/v1/audit/archive", 200, new byte[]{'{', '}'});
        answer(site, "/audit/checkpoint", 200, new byte[]{'x'});
        assertThat(audit("archive", "check")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("althing: us-east").doesNotContain("us-east: us-east");
    }

    @Test
    void a_node_that_lags_behind_a_balancer_is_neither_a_fork_nor_damage() throws IOException {
        Site balancer = region("us-east", entries(5, "digits"));
        List<Path> nodes = List.of(Path.of(published("lagging", entries(3, "digits"))), home.resolve("us-east"));
        var turn = new AtomicInteger();
        balancer.server().createContext("/audit/tile/", exchange -> {
            Path file = nodes.get(turn.getAndIncrement() % nodes.size())
                    .resolve(exchange.getRequestURI().getPath().substring("/audit/".length()));
            byte[] body = Files.exists(file)
                    ? Files.readAllBytes(file)
                    : "{\"type\": \"https://althing.io/problems/not-found\"}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type",
                    Files.exists(file) ? "application/octet-stream" : "application/problem+json");
            exchange.sendResponseHeaders(Files.exists(file) ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        String url = balancer.address() + "/audit";
        assertThat(audit("watch", "--once", "--state", at("state"), "--dir", at("lagging"))).isZero();

        assertThat(audit("watch", "--once", "--state", at("state"), "--url", url)).as(said.toString()).isZero();
        assertThat(audit("verify")).as(said.toString()).isZero();
        assertThat(audit("prove", "4", "--out", at("receipts"), "--url", url)).as(said.toString()).isZero();

        Files.delete(home.resolve("us-east/tile/0/000.p/5"));
        assertThat(audit("verify")).as("no node has it").isEqualTo(ExitCode.REFUSED);
    }

    @Test
    void a_period_that_ends_before_it_begins_gives_no_empty_report() throws IOException {
        region("us-east", entries(2, "digits"));
        assertThat(audit("report", "--since", "2026-12-01", "--until", "2026-01-12", "--out", at("report.html")))
                .isEqualTo(ExitCode.USAGE);
        assertThat(said.toString()).contains("--since must be before --until");
        assertThat(home.resolve("report.html")).doesNotExist();
    }

    @Test
    void a_proxy_in_maintenance_raises_no_alarm() throws IOException {
        Site site = region("us-east", entries(2, "digits"));
        byte[] notice = "back soon".getBytes(StandardCharsets.UTF_8);
        answer(site, "/v1/", 200, notice);
        answer(site, "/audit/checkpoint", 200, notice);

        assertThat(audit("verify")).as(said.toString()).isEqualTo(ExitCode.UNREACHABLE);
    }
}
