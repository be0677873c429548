package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.layout.Search;
import io.althing.registry.Lineage;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.artifact.Origin;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.resource.Reply;
import io.althing.resource.TestRegion;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** "Models" and "Rollouts", as docs/guides/console.md describes them. */
class ListsTest {
    private static final String FIRST = id(999);
    private static final Pattern LINE = Pattern
            .compile("<tr><td>(?:<input [^>]+> )?<a href=\"/console/\\w+/([^\"]+)\"");
    private static final Pattern NEXT = Pattern
            .compile("href=\"([^\"]+)\">(More models|More versions|Older rollouts)<");

    @AutoClose
    private TestRegion region;

    @BeforeEach
    void serveV1(@TempDir Path data) {
        region = TestRegion.start(data);
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "Small pictures", "olga"));
        region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("churn"), "<who> leaves", "Ben & Ada"));
        Stream.of(Town.V1, Town.V2).forEach(version -> Moves.register(region, version));
        region.propose(Town.OPERATOR,
                new Command.RequestRollout(new RolloutId(FIRST), Town.DIGITS, Town.V1, List.of(Town.AP), "the start"));
        Moves.moved(region, FIRST, Town.AP, 0);
    }

    private static String id(int number) {
        return String.format(Locale.ROOT, "01J%023d", number);
    }

    private String aborted(int number) {
        var id = new RolloutId(id(number));
        region.propose(Town.OPERATOR,
                new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(Town.EU), "nightly"));
        region.propose(Town.OPERATOR, new Command.AbortRollout(id, "too early"));
        return id.value();
    }

    private String page(String address) {
        Reply reply = region.as(Town.OPERATOR).get(address);
        assertThat(reply.status()).as(address).isEqualTo(200);
        return reply.body();
    }

    @Test
    void an_offered_action_without_entries_is_not_taken_for_a_part_of_a_name() {
        assertThat(page("/console/audit?action=add-version"))
                .contains("<option value=\"add-version\">", "No entry matches", "search by event")
                .doesNotContain("whole name");
    }

    /** What the lines of this page and of all that follow lead to. */
    private List<String> listed(String first) {
        List<String> all = new ArrayList<>();
        Optional<String> address = Optional.of(first);
        while (address.isPresent()) {
            String page = page(address.get());
            List<String> lines = LINE.matcher(page).results().map(line -> line.group(1)).toList();
            assertThat(lines).hasSizeLessThan(51);
            all.addAll(lines);
            address = NEXT.matcher(page).results().findFirst().map(next -> next.group(1).replace("&amp;", "&"));
        }
        return all;
    }

    @Test
    void a_model_is_listed_whether_it_is_served_or_not() {
        assertThat(page("/console/models")).containsSubsequence(">churn<", "&lt;who&gt; leaves", "served nowhere",
                ">digits<", "ap-south: v1", "/console/rollouts/" + FIRST);
    }

    @Test
    void models_are_found_by_parts_of_words_in_any_case_and_by_region() {
        assertThat(listed("/console/models?q=+PICT+small+dig")).containsExactly("digits");
        assertThat(listed("/console/models?owner=ada")).containsExactly("churn");
        assertThat(listed("/console/models?q=&owner=&region=ap-south")).containsExactly("digits");
        assertThat(page("/console/models?q=churn&region=ap-south")).contains("No model matches");
    }

    @Test
    void words_are_found_whatever_characters_they_have() {
        region.propose(Town.OPERATOR,
                new Command.CreateModel(new ModelName("odd"), "İpek ΠΡΟΣΦΟΡΑ Größe \"XL\" in C:\\Data\n顧客", "ben"));

        for (String word : List.of("ipek", "ΠΡΟΣ", "GRÖßE", "\"xl\"", "c:\\data", "顧客", "gro\u0308ße",
                "ipek\u2003data")) {
            assertThat(listed("/console/models?q=" + Search.encoded(word))).as(word).containsExactly("odd");
        }
    }

    @Test
    void pages_of_models_join_without_gap_or_repetition_and_keep_the_search() {
        List<String> names = IntStream.range(100, 201).mapToObj(i -> "a-" + i).toList();
        names.forEach(name -> region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName(name), "", "r&d")));

        assertThat(listed("/console/models?owner=r%26d")).isEqualTo(names);
        assertThat(listed("/console/models?owner=olga")).containsExactly("digits");
    }

    @Test
    void models_are_found_by_title_tags_and_day_in_each_order() {
        List<String> names = IntStream.range(100, 160).mapToObj(i -> "a-" + i).toList();
        names.forEach(name -> region.propose(Town.OPERATOR, new CatalogCommand.AddModel(new ModelName(name),
                Optional.empty(), "Risk", "ben",
                List.of(new TagText("tier", name.substring(2)), new TagText("teams", "a,b")))));

        assertThat(listed("/console/models?q=risk&sort=oldest")).isEqualTo(names);
        assertThat(listed("/console/models?q=risk&sort=newest")).isEqualTo(names.reversed());
        assertThat(listed("/console/models?tag=tier&sort=name:desc")).isEqualTo(names.reversed());
        assertThat(listed("/console/models?tag=tier%3E157,+teams=a%5C,b&q=9")).containsExactly("a-159");
        assertThat(listed("/console/models?until=2001-01-01")).isEmpty();
        assertThat(listed("/console/models?from=churn")).containsExactly("digits");
        assertThat(page("/console/models/a-100")).contains("tier=100");

        ModelName titled = ModelName.of("Fraud (cards)");
        region.propose(Town.OPERATOR,
                new CatalogCommand.AddModel(titled, Optional.of("Fraud (cards)"), "", "ben", List.of()));
        assertThat(page("/console/models?q=(CARDS)")).contains("Fraud (cards)");
        assertThat(page("/console/models/" + titled)).contains("Fraud (cards)");
    }

    @Test
    void versions_are_searched_and_ordered_across_pages() {
        var plain = Town.version(Town.V1);
        List<String> all = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            var lineage = new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                    Optional.empty(), new TreeMap<>(Map.of("depth", "" + i)));
            region.propose(Town.OPERATOR,
                    new CatalogCommand.AddVersion(new ModelName("churn"), Optional.of(new VersionId("n" + i)), "",
                            plain.artifacts(), plain.ioSchema(), lineage, new TreeMap<>(Map.of("loss", "" + (60 - i))),
                            Origin.NONE, List.of(new TagText("odd", "" + i % 2))));
            all.add("churn/versions/n" + i);
        }

        assertThat(listed("/console/versions")).hasSize(62).doesNotHaveDuplicates();
        assertThat(listed("/console/versions?model=churn")).isEqualTo(all.reversed());
        assertThat(listed("/console/versions?metric=loss%3E5&sort=metric:loss")).isEqualTo(all.subList(0, 55));
        assertThat(listed("/console/versions?name=N5&tag=odd=0&parameter=depth%3C52")).containsExactly(all.get(50));
        assertThat(listed("/console/versions?stage=production,rolled+back")).containsExactly("digits/versions/v1");
        assertThat(listed("/console/versions?until=2001-01-01")).isEmpty();
    }

    @Test
    void a_wrong_search_is_explained_beside_the_form() {
        Map.of("versions?metric=auc%3Ehigh", "needs a number", "versions?model=dig", "give its whole name",
                "versions?from=x", "another order", "versions?features=clicks", "is not NAME:VERSION",
                "models?sort=metric:auc", "not an order of models", "models?since=2026-02-02&until=2026-02-01",
                "swap them")
                .forEach((address, words) -> assertThat(page("/console/" + address)).contains(words, ">Search<"));
    }

    @Test
    void a_new_model_does_not_inherit_the_rollouts_of_its_name() {
        assertThat(page("/console/models/digits")).contains("What most users got", "Success in the last");
        region.as(Town.OPERATOR).post("/v1/models/digits/stop", "{\"reason\": \"retired\"}");
        Moves.confirm(region, Town.AP);
        assertThat(page("/console/models/digits/rename")).contains("only by an admin");
        region.propose(Town.ADMIN,
                new CatalogCommand.RenameModel(Town.DIGITS, new ModelName("figures"), Optional.empty()));
        assertThat(listed("/console/rollouts?model=digits")).containsExactly(FIRST);
        region.propose(Town.ADMIN, new Command.CreateModel(Town.DIGITS, "", "bob"));

        for (String address : List.of("models", "models/digits", "rollouts?owner=bob", "rollouts?model=digits")) {
            assertThat(page("/console/" + address)).doesNotContain(FIRST, "What most users got", "Success in the last");
        }
        assertThat(page("/console/models/figures/versions/v1")).contains("as digits v1", FIRST);
        assertThat(page("/console/rollouts?model=figures")).doesNotContain("An earlier model");
        assertThat(page("/console/rollouts?model=digits")).contains("/console/rollouts?former=true&amp;model=digits");
        assertThat(listed("/console/rollouts?model=digits&version=v1&former=true")).containsExactly(FIRST);
    }

    @Test
    void rollouts_are_listed_newest_first_whatever_their_ids_and_an_old_one_is_found_behind_many() {
        List<String> nightly = IntStream.range(0, 101).mapToObj(i -> aborted(i * 37 % 101)).toList().reversed();

        assertThat(listed("/console/rollouts")).isEqualTo(Stream.concat(nightly.stream(), Stream.of(FIRST)).toList());
        assertThat(listed("/console/rollouts?q=nightly")).isEqualTo(nightly);
        assertThat(page("/console/rollouts?q=v1+START")).contains(FIRST);
        assertThat(listed("/console/rollouts?q=" + FIRST)).containsExactly(FIRST);
        assertThat(listed("/console/rollouts?q=" + FIRST.substring(0, 3))).isEmpty();
    }

    @Test
    void rollouts_are_filtered_by_model_region_state_and_owner() {
        String second = aborted(1);

        assertThat(listed("/console/rollouts?model=digits&owner=OLG")).containsExactly(second, FIRST);
        assertThat(listed("/console/rollouts?region=eu-west")).containsExactly(second);
        assertThat(listed("/console/rollouts?state=succeeded")).containsExactly(FIRST);
        assertThat(listed("/console/rollouts?q=too+early&state=aborted")).containsExactly(second);
        for (String none : List.of("model=churn", "owner=ben", "state=rolled+back", "region=moon")) {
            assertThat(page("/console/rollouts?" + none)).as(none).contains("No rollout matches");
        }
    }

    @Test
    void a_rollout_is_found_by_the_person_for_whom_a_service_has_requested_it() {
        region.propose(Town.OPERATOR.actingFor("Maria"),
                new Command.RequestRollout(new RolloutId(id(1)), Town.DIGITS, Town.V2, List.of(Town.EU), ""));

        assertThat(listed("/console/rollouts?q=Maria")).containsExactly(id(1));
    }

    @Test
    void the_first_and_the_last_day_are_included() {
        LocalDate day = LocalDate.parse(
                region.as(Town.OPERATOR).get("/v1/rollouts").json().getJsonArray("items").getJsonObject(0)
                        .getString("requestedAt").substring(0, 10));

        assertThat(listed("/console/rollouts?since=" + day + "&until=" + day)).containsExactly(FIRST);
        assertThat(listed("/console/rollouts?since=" + day.plusDays(1))).isEmpty();
        assertThat(listed("/console/rollouts?until=" + day.minusDays(1))).isEmpty();
    }

    @Test
    void an_impossible_day_is_named_beside_the_form() {
        assertThat(page("/console/rollouts?until=2026-02-30&q=kept")).contains("value=\"kept\"", "2026-02-30",
                "is no day");
    }

    @Test
    void the_latest_rollout_may_be_a_request_that_was_aborted_beside_one_that_is_still_watched(@TempDir Path data) {
        try (TestRegion other = TestRegion.start(data)) {
            other.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.agreeOnPoliciesThatAskForApproval(other);
            Stream.of(Town.V1, Town.V2, Town.V3).forEach(version -> Moves.register(other, version));
            Moves.rollOut(other, Town.V1, "[\"ap-south\"]", Town.AP, 4);
            String watched = Moves.rollOut(other, Town.V2, "[\"ap-south\"]", Town.AP, 0);
            other.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"reason\":\"wrong\"}");
            Moves.confirm(other, Town.AP);
            assertThat(other.as(Town.OPERATOR).get("/console/models").body()).contains(watched);

            var beside = new RolloutId(id(1));
            other.propose(Town.OPERATOR,
                    new Command.RequestRollout(beside, Town.DIGITS, Town.V3, List.of(Town.AP), ""));
            other.propose(Town.OPERATOR, new Command.AbortRollout(beside, "too early"));
            assertThat(other.as(Town.OPERATOR).get("/console/models").body()).contains(id(1)).doesNotContain(watched);
        }
    }

    @Test
    void history_leads_to_the_model_and_to_a_rollout_that_has_ended() {
        String entry = "/console/audit/" + (region.store().audit().size() - 1);
        for (String address : List.of("/", "/console/audit", entry)) {
            assertThat(page(address)).as(address).contains("<a href=\"/console/models/digits\">digits</a>",
                    "<a href=\"/console/rollouts/" + FIRST + "\">rollout of v1</a>");
        }
        assertThat(page("/console/models/digits")).contains("/console/rollouts?model=digits");
    }

    @Test
    void a_model_and_its_segment_lead_to_each_other() {
        region.propose(Town.ADMIN, new Command.CreateModel(new ModelName("digits.paying"), "", "olga"));
        region.propose(Town.ADMIN,
                new CatalogCommand.CreateSegment(Town.DIGITS, "paying", "plan", List.of("gold", "pro")));

        assertThat(page("/console/models/digits")).contains("/console/models/digits.paying\"", "plan is gold or pro");
        assertThat(page("/console/models/digits.paying")).contains("/console/models/digits\"", "plan is gold or pro");
    }

    @Test
    void a_region_that_left_a_rollout_finds_it_as_rolled_back() {
        Moves.agreeOnPoliciesThatAskForApproval(region);
        region.propose(Town.OPERATOR,
                new Command.RequestRollout(new RolloutId(id(1)), Town.DIGITS, Town.V2, List.of(Town.AP, Town.EU), ""));
        region.propose(Town.OPERATOR, new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V2), Optional.empty(),
                List.of(Town.EU), "not here"));

        assertThat(listed("/console/rollouts?state=rolled+back&region=eu-west")).containsExactly(id(1));
        assertThat(listed("/console/rollouts?state=rolled+back&region=ap-south")).isEmpty();

        assertThat(page("/console/rollouts/" + id(1))).contains("eu-west leaves the rollout")
                .doesNotContain("eu-west rolled back");

        region.propose(Town.OPERATOR, new Command.AbortRollout(new RolloutId(id(1)), "too early"));
        assertThat(listed("/console/rollouts?state=rolled+back&region=eu-west")).containsExactly(id(1));
        assertThat(listed("/console/rollouts?state=rolled+back&region=ap-south")).isEmpty();
    }

    @Test
    void a_model_that_took_a_former_name_links_to_the_one_that_had_it() {
        assertThat(page("/console/models/churn")).doesNotContain("had this name before");
        region.as(Town.OPERATOR).post("/v1/models/churn/rename", "{\"to\": \"attrition\"}");
        region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("churn"), "", "ben"));

        assertThat(page("/console/models/churn")).contains("had this name before", "/console/models/attrition\"");
    }

    @Test
    void an_older_model_that_takes_a_former_name_says_so_unless_that_was_its_own() {
        region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("next"), "", "ben"));
        region.as(Town.OPERATOR).post("/v1/models/churn/rename", "{\"to\": \"old\"}");
        region.as(Town.OPERATOR).post("/v1/models/old/rename", "{\"to\": \"churn\"}");
        assertThat(page("/console/models/churn")).doesNotContain("had this name before");

        region.as(Town.OPERATOR).post("/v1/models/churn/rename", "{\"to\": \"old\"}");
        region.as(Town.OPERATOR).post("/v1/models/next/rename", "{\"to\": \"churn\"}");
        assertThat(page("/console/models/churn")).contains("had this name before", "/console/models/old\"");
    }

    @Test
    void the_filter_offers_a_removed_region_that_a_listed_rollout_had() {
        aborted(2);
        region.remove(Town.EU);

        assertThat(page("/console/models")).doesNotContain(">eu-west</option>");
        assertThat(page("/console/rollouts")).contains(">eu-west</option>");
    }

    @Test
    void a_model_whose_last_rollout_succeeded_names_a_later_quarantine() {
        assertThat(page("/console/models")).doesNotContain("quarantined");
        region.as(Town.OPERATOR).post("/v1/models/digits/stop", "{\"reason\": \"harm\"}");
        region.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"reason\": \"harm\", \"version\": \"v1\"}");
        assertThat(page("/console/models")).contains("v1 is quarantined now");
    }
}
