package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.althing.answer.Need;
import io.althing.console.layout.AgentReports;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.StoryLine;
import io.althing.console.model.ModelPage;
import io.althing.console.rollout.PastRollouts;
import io.althing.page.Page;
import io.althing.registry.Town;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the pages make of the agents' reports, and of their silence. */
class RegionsInTroubleTest {
    private Town town = Town.serving();

    /** All agents report. That of eu-west says this besides; without it, it is silent since noon. */
    private static PageLayout layout(Optional<String> inEu) {
        Stream<String> pages = Stream.concat(Stream.of("\"region\": \"ap-south\"", "\"region\": \"us-east\""),
                inEu.map("\"region\": \"eu-west\", "::concat).stream());
        var agents = new AgentReports(pages.map(fields -> json("{\"link\": {\"up\": true}, " + fields + "}")).toList(),
                Map.of("eu-west/", Town.NOON), true);
        return new PageLayout("", "", Town.AP, Town.OPERATOR, Optional.empty(), true, List.of()).with(agents,
                List.of(new StoryLine.Link("us-east", "https://us.example:7701/")));
    }

    private static JsonNode json(String text) {
        try {
            return new JsonMapper().readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private String overview(PageLayout layout) {
        return Page.of("console/overview.jte", Overview.of(town.state(), Optional.empty(), layout, new PastRollouts())
                .withCards(town.state()).with(layout.agents().ofLate(), List.of()));
    }

    private String model(PageLayout layout) {
        return Page.of("console/model.jte", ModelPage.of(town.state(), Town.DIGITS, layout).orElseThrow());
    }

    @Test
    void a_region_whose_only_agent_is_gone_needs_a_person_also_on_the_models_page() {
        PageLayout silent = layout(Optional.empty());
        PageLayout well = layout(Optional.of("\"troubles\": []"));

        assertThat(List.of(overview(silent), model(silent))).allSatisfy(page -> assertThat(page)
                .containsSubsequence("Needs a person", "no agent of eu-west has reported since", "Start its agent"));
        assertThat(model(silent)).contains("eu-west (no agent reports)")
                .containsPattern("(?s)>eu-west<((?!no alarm).)*no report");
        assertThat(overview(well) + model(well)).doesNotContain("Needs a person", "no agent");
    }

    @Test
    void what_a_silent_region_served_is_in_doubt_only_after_its_last_report() {
        AgentReports silent = layout(Optional.empty()).agents();

        assertThat(silent.silentBefore(Town.EU, Town.NOON.plusSeconds(1))).contains(Town.NOON);
        assertThat(silent.silentBefore(Town.EU, Town.NOON.minusSeconds(1))).isEmpty();
        assertThat(layout(Optional.of("\"troubles\": []")).agents().silentBefore(Town.EU, Instant.MAX)).isEmpty();
    }

    @Test
    void a_model_whose_requests_mostly_fail_needs_a_person() {
        PageLayout failing = layout(Optional.of("\"failing\": [{\"model\": \"digits\"}]"));

        assertThat(List.of(overview(failing), model(failing))).allSatisfy(page -> assertThat(page)
                .containsSubsequence("Needs a person", "most requests to digits fail in eu-west"));
    }

    @Test
    void a_node_that_has_just_started_calls_no_agent_silent() {
        assertThat(AgentReports.UNKNOWN.silence(Town.EU)).isEmpty();
    }

    @Test
    void a_region_that_missed_a_rollback_shows_what_its_users_may_get_and_the_next_step() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        List.of(Town.AP, Town.US).forEach(town::confirm);

        assertThat(overview(layout(Optional.empty())).replaceFirst("(?s).*<h3>eu-west(.*?)</article>.*", "$1"))
                .containsSubsequence("users may still get v2", "It is to serve v1", "send its users to another region")
                .doesNotContain(">v1<");
    }

    @Test
    void a_region_that_loads_the_version_says_so_and_only_a_silent_one_gets_the_advice_to_stop() {
        town = Town.withModel();
        town.advance(town.rollout(Town.V1, Town.EU, Town.US), Town.EU);

        assertThat(overview(layout(Optional.of("\"loading\": [{\"model\": \"digits\", \"version\": \"v1\"}]"))))
                .contains("eu-west is loading v1").doesNotContain("model stop");
        assertThat(overview(layout(Optional.of("\"loading\": []")))).contains("has not confirmed yet")
                .doesNotContain("model stop");
        assertThat(overview(layout(Optional.empty()))).contains("model stop");
    }

    @Test
    void a_models_page_has_each_regions_probation_watch_and_router() {
        town.at(Instant.now());
        town.live(Town.V2);

        assertThat(model(layout(Optional
                .of("""
                        "probations": [{"model": "digits", "previous": "v1", "rescued": 3}],
                        "splits": [{"model": "digits", "router": "envoy", "state": "written", "awaited": "no proxy is connected",
                                    "repairs": []}]"""))))
                .containsSubsequence(">eu-west<", "v2 is on probation until", "v1 has answered in its place: 3",
                        "v2 is compared with its own past: no alarm", "at envoy is written: no proxy is connected");
    }

    @Test
    void a_region_without_a_quorum_links_to_the_other_consoles_and_blames_none_of_their_agents() {
        PageLayout known = layout(Optional.empty());
        var cutOff = new PageLayout("", "", Town.AP, Town.OPERATOR, Optional.of(Duration.ofMinutes(1)), false,
                List.of())
                .with(known.agents(), known.consoles());

        assertThat(overview(cutOff)).containsSubsequence("console of another region", "https://us.example:7701/");
        assertThat(overview(cutOff) + model(cutOff)).doesNotContain("no agent of eu-west");
    }

    @Test
    void of_many_models_the_overview_shows_the_one_in_trouble_and_counts_the_rest() {
        var quiet = new Overview.Serving("quiet", "v1", "", 0, "", "", "");
        var late = new Overview.Serving("late", "v1", "", 0, "not confirmed yet", "v2", "");
        var lane = new Overview.Lane("eu-west", false, "", "",
                Stream.concat(Collections.nCopies(499, quiet).stream(), Stream.of(late)).toList());
        List<Need> needs = Collections.nCopies(40, new Need("waits", "/"));

        assertThat(Page.of("console/overview.jte",
                new Overview(layout(Optional.empty()), needs, List.of(), List.of(lane), List.of(), true, List.of(),
                        List.of(), List.of())))
                .containsSubsequence("Needs a person", "and 34 more", ">late<",
                        "499 more models, all without a canary or a fault")
                .doesNotContain(">quiet<");
    }
}
