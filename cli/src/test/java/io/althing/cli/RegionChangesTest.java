package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.local.ClusterHome;
import io.althing.node.config.KeyFiles;
import io.althing.node.trust.TrustChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code region add} and {@code region remove} at awkward moments. */
class RegionChangesTest {
    private static final String TRANSFER = "POST /v1/cluster/transfer";

    private final FakeRegion us = new FakeRegion("us");
    private final FakeRegion eu = new FakeRegion("eu");
    private final FakeRegion ap = new FakeRegion("ap");
    private final List<FakeRegion> all = List.of(us, eu, ap);
    private final ClusterHome home;
    private final Path global;

    RegionChangesTest(@TempDir Path town) throws IOException {
        home = new ClusterHome(town.resolve("endpoints.json"));
        global = town.resolve("global.yaml");
        Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
        FakeRegion.endpoints(us).write(home.endpoints());
        us.answer("GET /v1/regions", 200,
                "{\"items\": " + all.stream().map(region -> record(region, false, false)).toList() + "}")
                .answer("POST /v1/regions", 200, "{}").answer(TRANSFER, 200, "{}");
        for (FakeRegion region : all) {
            us.answer("GET /v1/regions/" + region.name, 200, record(region, false, false));
            region.answer("GET /v1/cluster", 200, "{\"node\": \"" + region.name + "-1\"}");
        }
    }

    @AfterEach
    void stop() {
        all.forEach(FakeRegion::close);
    }

    @Test
    void a_region_that_is_released_during_its_removal_keeps_its_node() {
        us.answer("GET /v1/regions/ap", 200, record(ap, true, true));
        us.beforeAnswer = () -> {
            if (us.asked.stream().anyMatch(asked -> asked.line().equals(TRANSFER))) {
                us.answer("GET /v1/regions/ap", 200, record(ap, false, false));
            }
        };

        assertThat(ask("region remove ap --reason over")).contains("ap is in service");
        assertThat(us.asked).map(FakeRegion.Asked::line).contains(TRANSFER)
                .noneMatch(line -> line.startsWith("DELETE"));
    }

    @Test
    void the_only_region_that_is_not_absent_keeps_its_node() {
        us.answer("GET /v1/regions/ap", 200, record(ap, true, false)).answer("GET /v1/regions", 200,
                "{\"items\": " + List.of(absent(us), absent(eu), record(ap, true, false)) + "}");

        String said = ask("region remove ap --reason over --timeout 0");

        assertThat(us.asked).map(FakeRegion.Asked::line).noneMatch(line -> line.startsWith("DELETE"));
        assertThat(said).contains("ap is the only region that is not absent");
    }

    @Test
    void a_region_that_is_added_after_an_unfinished_removal_gets_a_new_key() throws Exception {
        add("sa");
        String former = KeyFiles.publicKey(home.key("sa"));
        assertThat(ask("region remove sa --reason over --timeout 0")).contains("still waiting for you to copy");
        assertThat(ask("region remove sa --reason over --timeout 0")).contains("still waiting for you to copy");

        assertThat(add("sa", "new-2")).contains("start the node");

        assertThat(KeyFiles.publicKey(home.key("sa"))).isNotEqualTo(former);
    }

    @Test
    void a_mistyped_template_opens_no_region() throws Exception {
        assertThat(add("sa --from " + home.path().resolve("typo"))).contains("no configuration file");
        assertThat(us.asked).noneMatch(asked -> asked.line().startsWith("POST"));
        assertThat(home.trust().newest()).isEqualTo(1);
    }

    @Test
    void an_unknown_region_is_not_found() {
        assertThat(ask("region remove mars --reason over -o json")).contains("\"kind\":\"not-found\"");
        assertThat(ask("cluster add one.mars@127.0.0.1:7700 -o json")).contains("\"kind\":\"not-found\"");
    }

    @Test
    void a_former_key_of_the_log_is_no_key_of_a_region() throws Exception {
        new TrustChange(home.path()).write(new TrustChange.Step.ReplaceLog());

        assertThat(add("log-1")).contains("a region cannot be called 'log-1'");
        assertThat(ask("region remove log-1 --reason over --timeout 0")).contains("there is no region log-1");
        assertThat(home.key("log-1")).exists();
    }

    @Test
    void a_global_policy_that_was_never_proposed_follows_the_regions() throws IOException {
        String before = Files.readString(global);

        assertThat(add("sa")).contains("althing policy propose " + global);
        assertThat(global).content().contains("- [sa]");

        ask("region remove sa --reason over --timeout 0");
        assertThat(global).hasContent(before);
        assertThat(us.asked).noneMatch(asked -> asked.line().startsWith("PUT"));
    }

    @Test
    void a_half_written_global_policy_stays_as_it_is() throws IOException {
        Files.writeString(global, "spec: {waves: [us");

        assertThat(add("sa")).contains("start the node");
        assertThat(global).hasContent("spec: {waves: [us");
    }

    @Test
    void waves_that_the_registry_refuses_do_not_stay_in_the_file() throws IOException {
        String before = Files.readString(global);
        us.answer("GET /v1/policies/global", 200, "{\"file\": \"f\"}").answer("GET /v1/blobs/f", 200, before).answer(
                "PUT /v1/policies/global", 409, "{\"type\": \"problems/not-now\", \"detail\": \"af is in no wave\"}");

        assertThat(add("sa")).contains("af is in no wave");
        assertThat(global).hasContent(before);
    }

    @Test
    void waves_in_a_global_policy_that_is_left_out_come_with_a_warning() throws IOException {
        us.answer("GET /v1/policies/global", 200, "{\"file\": \"f\", \"leftOut\": {\"why\": \"alpha is too high\"}}")
                .answer("GET /v1/blobs/f", 200, Files.readString(global)).answer("PUT /v1/policies/global", 200, "{}");

        assertThat(add("sa --wave 1")).contains("is left out", "alpha is too high", "start the node");
    }

    @Test
    void a_new_regions_waves_make_up_for_commands_that_were_broken_off() throws IOException {
        proposed("[[gone, us], [eu]]");

        assertThat(add("sa --wave 1")).contains("gone was removed", "ap is in no wave", "start the node");
        assertThat(global).content().contains("[[us, sa], [eu], [ap]]");
    }

    @Test
    void a_removal_takes_another_removed_region_out_of_the_waves_too() throws IOException {
        add("sa");
        proposed("[[us, eu, ap], [sa], [gone]]");

        ask("region remove sa --reason over --timeout 0");

        assertThat(global).content().contains("[[us, eu, ap]]");
    }

    @Test
    void a_node_that_seems_not_to_run_is_awaited_with_the_cause() throws IOException {
        try (var mute = new FakeRegion("sa")) {
            String add = "region add sa --timeout 0 --node sa-1@localhost:" + (mute.endpoint().api().getPort() - 1);
            us.answer("GET /v1/regions/sa", 200, "{}").answerOnce("GET /v1/regions/sa", 404, "{}");

            mute.answer("GET /v1/cluster", FakeRegion.NO_ANSWER, "");
            assertThat(ask(add)).contains("start the node", "if it runs already: http://localhost:", "no bytes");
            mute.answer("GET /v1/cluster", 200, "{\"node\": \"sa-0\"}");
            assertThat(ask(add)).contains("start the node", "sa-0 answers");
        }
    }

    private void proposed(String waves) throws IOException {
        String text = "apiVersion: althing.io/v1\nkind: GlobalPolicy\nmetadata: {}\nspec: {waves: " + waves + "}\n";
        Files.writeString(global, text);
        us.answer("GET /v1/policies/global", 200, "{\"file\": \"f\"}").answer("GET /v1/blobs/f", 200, text)
                .answer("PUT /v1/policies/global", 200, "{}");
    }

    private static String record(FakeRegion region, boolean held, boolean leads) {
        return """
                {"region": "%s", "paused": %s,
                 "nodes": [{"node": "%s-1", "peer": "127.0.0.1:%d", "voter": true, "leads": %s}]}"""
                .formatted(region.name, held, region.name, region.endpoint().api().getPort() - 1, leads);
    }

    private static String absent(FakeRegion region) {
        return record(region, true, false).replace("\"paused\"", "\"absent\": true, \"paused\"");
    }

    private String add(String region) throws IOException {
        return add(region, "new-1");
    }

    private String add(String region, String node) throws IOException {
        try (var notStarted = new FakeRegion("sa")) {
            notStarted.answer("GET /v1/cluster", 502, "<html>");
            return ask("region add " + region + " --timeout 0 --node " + node + "@localhost:"
                    + (notStarted.endpoint().api().getPort() - 1));
        }
    }

    private String ask(String command) {
        return Cli.said(command + " --token secret --target " + home.endpoints());
    }
}
