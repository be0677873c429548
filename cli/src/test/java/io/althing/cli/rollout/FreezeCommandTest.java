package io.althing.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreezeCommandTest {
    private static final String ID = "01JAAAAAAAAAAAAAAAAAAAAA01";
    private static final String FREEZE = """
            {"id": "%s", "until": "2030-01-07T08:00:00Z", "regions": ["eu"], "by": "olga", "reason": "sale",
             "since": "2030-01-01T08:00:00Z", "revision": 3}"""
            .formatted(ID);

    @AutoClose
    private final FakeRegion region = new FakeRegion("us");
    private final StringWriter told = new StringWriter();
    private final Path endpoints;

    FreezeCommandTest(@TempDir Path home) throws IOException {
        endpoints = home.resolve("endpoints.json");
        FakeRegion.endpoints(region).write(endpoints);
    }

    private int run(String... words) {
        return Cli.run(told, Stream.concat(Stream.of(words), Stream.of("--token=secret", "--target=" + endpoints))
                .toArray(String[]::new));
    }

    private String told() {
        return WholeAnswers.shortIds(told.toString());
    }

    private static String list(String... freezes) {
        return "{\"items\": [" + String.join(",", freezes) + "]}";
    }

    @Test
    void a_freeze_is_printed_with_the_way_to_lift_it() {
        region.answer("POST /v1/freezes", 201, FREEZE);
        assertThat(run("freeze", "--until=3d", "--reason=sale", "--regions=eu")).isZero();
        assertThat(told()).contains("all models in eu", "by olga: sale", "althing unfreeze " + ID);
    }

    @Test
    void a_freeze_that_was_lifted_before_its_answer_came_gets_a_warning() {
        region.answer("POST /v1/freezes", 201, FREEZE).answer("GET /v1/freezes?consistency=linearizable", 200, list());
        run("freeze", "--until=3d", "--reason=sale");
        assertThat(told()).contains("somebody has lifted it");
    }

    @Test
    void an_empty_list_of_models_does_not_mean_all() {
        assertThat(run("freeze", "--until=3d", "--reason=sale", "--models=,")).isEqualTo(2);
        assertThat(run("unfreeze", "--models=")).isEqualTo(2);
    }

    @Test
    void of_several_freezes_only_a_named_one_is_lifted() {
        String other = FREEZE.replace("AA01", "AA02");
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(FREEZE, other)).answer(
                "POST /v1/freezes/" + ID + "/lift", 200,
                list(other));
        assertThat(run("unfreeze")).isEqualTo(2);
        assertThat(run("unfreeze", ID)).isZero();
        assertThat(told()).contains("there are 2 freezes", ID + " is lifted. These remain");
    }

    @Test
    void segments_that_are_released_with_their_model_are_named() {
        region.answer("GET /v1/freezes?consistency=linearizable", 200,
                list(FREEZE.replace("}", ", \"models\": [\"iris\", \"iris.b\"]}")))
                .answer("GET /v1/models/iris/segments", 200,
                        list("{\"servedBy\": \"iris.a\"}", "{\"servedBy\": \"iris.b\"}"))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list(FREEZE));
        assertThat(run("unfreeze", "--models=iris")).isZero();
        assertThat(told()).contains("for iris, and with that for the segments iris.a. These");
    }

    @Test
    void a_pattern_does_not_mean_a_freeze_that_is_lifted_for_its_models() {
        String lifted = FREEZE.replace("AA01", "AA02").replace("}",
                ", \"models\": [\"iris\", \"p-a\"], \"except\": [\"p-a\"]}");
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(lifted, FREEZE))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list(lifted));
        assertThat(run("unfreeze", "--models=p-*")).as(told()).isZero();
    }

    @Test
    void an_unknown_model_has_the_detailed_code_of_what_is_not_found() {
        region.answer("POST /v1/freezes", 422,
                "{\"detail\": \"there is no model 'nope'\", \"rule\": \"unknown-name\"}");
        assertThat(run("freeze", "--until=3d", "--reason=sale", "--models=nope", "--detailed-exit-codes")).isEqualTo(7);
    }

    @Test
    void a_freeze_that_is_lifted_without_its_id_is_described() {
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(FREEZE))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list());
        assertThat(run("unfreeze")).isZero();
        assertThat(told()).contains("all models in eu", "by olga: sale", "no freeze remains");
    }

    @Test
    void the_only_freeze_of_a_model_needs_no_id() {
        String other = FREEZE.replace("AA01", "AA02").replace("}", ", \"except\": [\"iris\"]}");
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(other, FREEZE))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list(other)).answer("GET /v1/models/fraud", 200, "{}");

        assertThat(run("unfreeze", "--models=fruad", "--detailed-exit-codes")).isEqualTo(7);
        assertThat(run("unfreeze", "--models=fraud", "--reason=it's urgent")).isEqualTo(2);
        assertThat(run("unfreeze", "--models=iris")).isZero();
        assertThat(told()).contains("althing unfreeze " + ID + " --models 'fraud' --reason 'it'\\''s urgent'",
                ID + " is lifted for iris");
    }

    @Test
    void a_request_that_awaits_approval_names_only_the_freezes_that_would_hold_it() {
        String ofMain = FREEZE.replace("}", ", \"models\": [\"iris\"]}");
        region.answer("GET /v1/freezes", 200,
                list(ofMain, ofMain.replace("AA01", "AA02").replace("}", ", \"except\": [\"iris.a\"]}"),
                        ofMain.replace("AA01", "AA03").replace("eu", "ap")))
                .answer("GET /v1/models/iris/segments/a", 200, "{\"model\": \"iris\"}")
                .answer("POST /v1/rollouts", 201,
                        """
                                {"id": "01JBBBBBBBBBBBBBBBBBBBBBBB", "model": "iris.a", "version": "v2", "state": "awaiting-approval", "scope": ["eu"]}""");

        assertThat(run("rollout", "start", "iris.a", "v2")).isZero();
        assertThat(told()).contains("does not override freeze " + ID).doesNotContain("AA02", "AA03");
    }

    @Test
    void the_only_freeze_of_a_pattern_needs_no_id() {
        String other = FREEZE.replace("AA01", "AA02").replace("}", ", \"models\": [\"digits\"]}");
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(other, FREEZE))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list(other));

        assertThat(run("unfreeze", "--models=dig*")).isEqualTo(2);
        assertThat(run("unfreeze", "--models=digits-*")).isZero();
    }

    @Test
    void the_status_has_the_freezes_of_a_region_that_is_not_cut_off() throws IOException {
        try (var connected = new FakeRegion("eu")) {
            FakeRegion.endpoints(region, connected).write(endpoints);
            region.stalenessMillis = 60_000;
            region.answer("GET /v1/cluster?consistency=local", 200, "{}").answer("GET /v1/freezes?consistency=local",
                    200, list());
            connected.answer("GET /v1/cluster?consistency=local", 200, "{}").answer("GET /v1/freezes?consistency=local",
                    200, list(FREEZE));

            run("status");
        }

        assertThat(told()).contains("freeze " + ID);
    }

    @Test
    void a_model_that_none_of_several_freezes_holds_is_told_from_an_unknown_one() {
        String other = FREEZE.replace("}", ", \"except\": [\"i*\"]}");
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(other, other))
                .answer("GET /v1/models/iris", 200, "{}")
                .answer("GET /v1/models/irsi", 404, "{\"type\": \"https://althing.io/problems/not-found\"}");

        assertThat(Stream.of("iris", "ir*", "irsi")
                .map(name -> run("unfreeze", "--detailed-exit-codes", "--models=" + name))).containsExactly(8, 8, 7);
        assertThat(Stream.of("iris", "irsi", "i ris").map(name -> run("unfreeze", "--models=" + name))).containsOnly(2);
    }

    @Test
    void the_rollout_that_goes_on_when_a_model_is_released_is_named() {
        String rollout = "{\"id\": \"R1\", \"model\": \"iris\", \"version\": \"v2\", \"state\": \"running\", \"scope\": [\"eu\"]}";
        region.answer("GET /v1/freezes?consistency=linearizable", 200,
                list(FREEZE))
                .answer("GET /v1/rollouts?consistency=linearizable&active=true", 200,
                        list(rollout, rollout.replace("iris", "churn"),
                                rollout.replace("v2", "v3").replace("running", "awaiting-approval"),
                                rollout.replace("v2", "v4").replace("eu", "ap")))
                .answer("GET /v1/rollouts/R1", 200,
                        "{\"waits\": {\"eu\": {\"rule\": \"too-many-rollouts\", \"detail\": \"waits for room\"},"
                                + " \"us\": {\"rule\": \"window\", \"detail\": \"us takes no steps\"}}}")
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list(FREEZE));

        assertThat(run("unfreeze", "--models=iris", "-o", "json")).isZero();
        assertThat(told())
                .contains("iris v2", "iris v3", "althing rollout abort R1", "warning: waits for room",
                        "warning: us takes no steps")
                .doesNotContain("churn",
                        "v4");
    }

    @Test
    void a_lift_for_one_model_claims_no_end_of_the_freeze_nor_of_a_pause() {
        String rollout = "{\"id\": \"R1\", \"model\": \"iris\", \"state\": \"paused\", \"scope\": [\"eu\"]}";
        String freezes = list(FREEZE.replace("sale", "big\\nsale"));
        region.answer("GET /v1/freezes?consistency=linearizable", 200, freezes)
                .answer("GET /v1/rollouts?consistency=linearizable&active=true", 200, list(rollout))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, freezes);

        assertThat(run("unfreeze", "--models=iris")).isZero();
        assertThat(told()).contains("stays paused; ", "big sale").doesNotContain("this was");
    }

    @Test
    void a_lift_for_all_models_names_a_rollout_that_stays_paused() {
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(FREEZE))
                .answer("GET /v1/rollouts?consistency=linearizable&active=true", 200,
                        list("{\"id\": \"R1\", \"model\": \"iris\", \"version\": \"v2\", \"state\": \"paused\", \"scope\": [\"eu\"]}"))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list());

        assertThat(run("unfreeze")).isZero();
        assertThat(told()).contains("iris v2 stays paused", "althing rollout show R1");
    }

    @Test
    void a_wait_for_room_is_told_although_it_begins_only_with_another_rollouts_first_step() {
        String rollout = "{\"id\": \"R1\", \"model\": \"iris\", \"state\": \"running\", \"scope\": [\"eu\"]}";
        String read = "GET /v1/rollouts/R1";
        String shown = "{\"parts\": [{\"region\": \"eu\", \"phase\": \"waiting\"}], \"waits\": {%s}}";
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(FREEZE))
                .answer("GET /v1/rollouts?consistency=linearizable&active=true", 200, list(rollout))
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list(FREEZE));
        region.beforeAnswer = () -> region.answer(read, 200,
                shown.formatted(region.asked.stream().filter(asked -> asked.line().equals(read)).count() < 3
                        ? ""
                        : "\"eu\": {\"rule\": \"too-many-rollouts\", \"detail\": \"waits for room\"}"));

        assertThat(run("unfreeze", "--models=iris")).isZero();
        assertThat(told()).contains("warning: waits for room");
    }

    @Test
    void a_freeze_says_nothing_of_one_that_is_lifted_for_its_models() {
        String own = FREEZE.replace("}", ", \"models\": [\"iris\"]}");
        region.answer("POST /v1/freezes", 201, own).answer("GET /v1/freezes?consistency=linearizable", 200,
                list(own, FREEZE.replace(ID, "1ST").replace("}", ", \"except\": [\"i*\"]}")));
        assertThat(run("freeze", "--until=3d", "--reason=sale", "--models=iris")).isZero();
        assertThat(told()).doesNotContain("does not replace");
    }

    @Test
    void whoever_lifts_a_whole_freeze_is_told_of_a_waiver() {
        String rollout = "{\"id\": \"R1\", \"model\": \"iris\", \"version\": \"v2\", \"state\": \"running\", \"scope\": [\"eu\"]}";
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(FREEZE))
                .answer("GET /v1/rollouts?consistency=linearizable&active=true", 200, list(rollout))
                .answer("GET /v1/rollouts/R1", 200, "{\"rollout\": " + rollout + ", \"waived\": [\"eu\"]}")
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list());

        assertThat(run("unfreeze")).isZero();
        assertThat(told()).contains("eu may already go on without evidence for iris v2",
                "althing rollout abort R1");
    }

    @Test
    void whoever_lifts_a_whole_freeze_is_told_if_the_rollouts_cannot_be_read() {
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(FREEZE))
                .answer("GET /v1/rollouts?consistency=linearizable&active=true", 403, "{}")
                .answer("POST /v1/freezes/" + ID + "/lift", 200, list());

        assertThat(run("unfreeze")).isZero();
        assertThat(told()).contains("the rollouts could not be read");
    }

    @Test
    void a_refused_name_among_several_says_that_the_others_stay_frozen() {
        region.answer("GET /v1/freezes?consistency=linearizable", 200, list(FREEZE))
                .answer("GET /v1/rollouts?consistency=linearizable&active=true", 200, list())
                .answer("POST /v1/freezes/" + ID + "/lift", 409,
                        "{\"status\": 409, \"rule\": \"not-frozen\", \"detail\": \"already lifted for iris\"}");

        assertThat(run("unfreeze", "--models=iris,churn")).isEqualTo(1);
        assertThat(told()).contains("Nothing was lifted", "already lifted for iris");
    }

    @Test
    void the_cluster_may_be_named_by_its_folder() {
        region.answer("GET /v1/freezes", 200, list(FREEZE));

        assertThat(Cli.run(told, "freeze", "--list", "--token=secret", "--target=" + endpoints.getParent())).isZero();
        assertThat(told()).contains("by olga: sale");
    }

    @Test
    void a_second_freeze_says_that_the_first_still_holds() {
        region.answer("POST /v1/freezes", 201, FREEZE).answer("GET /v1/freezes?consistency=linearizable", 200,
                list(FREEZE, FREEZE.replace(ID, "1ST")));
        assertThat(run("freeze", "--until=3d", "--reason=sale")).isZero();
        assertThat(told()).containsOnlyOnce("does not replace").contains("does not replace freeze 1ST");
    }

    @ParameterizedTest
    @CsvSource({"models,one,one", "regions,one,one", "models,one,o*", "models,one,*", "models,o*,one", "models,o*,on*",
            "models,one,one.vip", "models,one.vip,one"})
    void a_freeze_says_nothing_of_one_that_holds_something_else(String field, String own, String overlapping) {
        BiFunction<String, String, String> freeze = (id, name) -> """
                {"id": "%s", "%s": ["%s"], "until": "2031-01-06T08:00:00Z", "by": "olga", "reason": "sale"}"""
                .formatted(id, field, name);
        region.answer("POST /v1/freezes", 201, freeze.apply(ID, own)).answer(
                "GET /v1/freezes?consistency=linearizable", 200,
                list(freeze.apply(ID, own), freeze.apply("SAME", overlapping), freeze.apply("2ND", "two")));
        assertThat(run("freeze", "--until=3d", "--reason=sale")).isZero();
        assertThat(told()).contains("does not replace freeze SAME").doesNotContain("2ND");
    }
}
