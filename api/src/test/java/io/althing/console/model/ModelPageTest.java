package io.althing.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.catalog.VersionEntries;
import io.althing.console.action.Preview;
import io.althing.console.action.RegionButton;
import io.althing.console.layout.PageLayout;
import io.althing.console.rollout.RolloutPage;
import io.althing.history.Happened;
import io.althing.page.Page;
import io.althing.registry.Cause;
import io.althing.registry.ModelVersion;
import io.althing.registry.Papers;
import io.althing.registry.ServingTarget;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ModelPageTest {
    private final Town town = Town.serving();

    private ModelPage page() {
        var layout = new PageLayout("Model", "", Town.AP, Town.OPERATOR, Optional.empty(), true, List.of());
        return ModelPage.of(town.state(), Town.DIGITS, layout).orElseThrow();
    }

    private List<Happened.Dated> confirmed(long second) {
        town.confirm(Town.AP);
        return town.last().stream().map(event -> new Happened.Dated(Instant.ofEpochSecond(second), event)).toList();
    }

    @Test
    void a_rollback_in_one_region_does_not_warn_about_a_canary_that_leaves_with_it() {
        Town plain = Town.serving();
        plain.live(Town.V2);
        var id = plain.rollout(Town.V3);
        List.of(Town.AP, Town.US).forEach(region -> plain.advance(id, region));
        plain.confirmAll();
        assertThat(new Preview(plain.state(), Town.OPERATOR).wayBack(Town.DIGITS, List.of(Town.V2, Town.V3), Town.V2,
                List.of(Town.AP))).isEmpty();
    }

    @Test
    void a_model_that_was_stopped_is_not_shown_as_served_until_now() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        var reports = new ArrayList<>(confirmed(0));
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "no longer needed"));
        reports.addAll(confirmed(50));

        assertThat(page().with(reports, Instant.ofEpochSecond(100)).chart().wide()).containsOnlyOnce("<rect")
                .contains("width='294.0'");
    }

    @Test
    void a_region_that_was_removed_is_not_shown_as_serving_until_now() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        var reports = new ArrayList<>(confirmed(0));
        reports.add(new Happened.Dated(Instant.ofEpochSecond(50),
                new Event.RegionRemoved(Town.AP, new Cause.Text("gone"))));

        assertThat(page().with(reports, Instant.ofEpochSecond(100)).chart().wide()).containsOnlyOnce("<rect")
                .contains("width='294.0'");
    }

    @Test
    void whoever_rolls_out_a_quarantined_version_is_told_what_overrides_the_quarantine() {
        town.live(Town.V2);
        assertThat(page().trial(new VersionEntries(town.state()).of(town.stored(Town.V2))))
                .doesNotContain("quarantined");
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(page().trial(new VersionEntries(town.state()).of(town.stored(Town.V2))))
                .contains(" is quarantined", "Despite its quarantine");
    }

    @Test
    void a_version_that_has_all_users_but_the_holdback_is_shown_as_served() {
        var actual = new ServingTarget.Actual(1, Optional.of(Town.V1), Optional.of(Town.V2), 9_800, Instant.EPOCH);
        var report = new Event.ActualReported(Town.DIGITS, Town.AP, actual, Town.signed(Town.AP));

        assertThat(page().with(List.of(new Happened.Dated(Instant.EPOCH, report)), Instant.ofEpochSecond(100))
                .chart().wide()).contains(">v2<").doesNotContain(">v1<");
    }

    private static Happened.Dated serves(Region region, String version, long second) {
        var actual = new ServingTarget.Actual(1, Optional.of(new VersionId(version)), Optional.empty(), 0,
                Instant.EPOCH);
        return new Happened.Dated(Instant.ofEpochSecond(second),
                new Event.ActualReported(Town.DIGITS, region, actual, Town.signed(Town.AP)));
    }

    @Test
    void a_band_does_not_cover_the_end_of_a_long_regions_name() {
        String chart = page().with(List.of(serves(new Region("australia-southeast2"), "v1", 0)),
                Instant.ofEpochSecond(100)).chart().wide();

        assertThat(Double.parseDouble(chart.replaceFirst("(?s).*<rect x='([0-9.]+)'.*", "$1"))).isGreaterThan(150);
    }

    @Test
    void a_version_whose_name_is_longer_than_its_band_does_not_read_as_another() {
        assertThat(page().with(List.of(serves(Town.AP, "2026.12.10", 0), serves(Town.AP, "2026.12.11", 12)),
                Instant.ofEpochSecond(100)).chart().wide()).contains(">202….10<", ">2026.12.11<")
                .doesNotContain(">2026.12.10<");
    }

    @Test
    void after_a_stop_the_emergency_rollback_names_the_button_that_the_version_has() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "harm"));
        assertThat(page().recall().words()).contains("press \"Roll back\" beside it");

        town.confirmAll();
        assertThat(page().recall().words()).contains("press \"Quarantine\" beside it");
    }

    @Test
    void a_version_is_not_shown_as_gone_from_a_region_that_has_not_confirmed_its_rollback() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirm(Town.AP);
        town.cannotServe(Town.US, Town.V1, "its files are gone");

        assertThat(page().where(Town.V2)).containsExactly("eu-west (may still serve it)",
                "us-east (may still serve it)");
        assertThat(page().where(Town.V1)).containsExactly("ap-south", "eu-west (not confirmed yet)",
                "us-east (cannot serve it)");
    }

    @Test
    void whoever_rolls_out_is_told_of_a_freeze() {
        town.at(Instant.parse("2200-01-01T00:00:00Z"));
        Instant until = Instant.parse("2200-01-03T00:00:00Z");
        town.does(Town.OPERATOR, new FreezeRollouts(new FreezeId("01JAAAAAAAAAAAAAAAAAAAAA01"), until, List.of(Town.EU),
                List.of(), "sale"));
        assertThat(page().trial(new VersionEntries(town.state()).of(town.stored(Town.V2))))
                .contains("olga has frozen rollouts in eu-west (sale)");
    }

    @Test
    void whoever_approves_is_told_of_no_freeze_in_a_region_that_has_left_the_rollout() {
        Town strict = Town.serving(1);
        strict.at(Instant.parse("2200-01-01T00:00:00Z"));
        var rollout = new RolloutId(strict.ulid());
        strict.does(Town.OPERATOR, new Command.RequestRollout(rollout, Town.DIGITS, Town.V2, List.of(), "better"));
        strict.does(Town.OPERATOR, new FreezeRollouts(new FreezeId(strict.ulid()),
                Instant.parse("2200-01-03T00:00:00Z"), List.of(Town.EU, Town.US), List.of(), "sale"));
        strict.does(Town.OPERATOR, strict.rollback(Optional.of(Town.V2), Town.EU));

        assertThat(RolloutPage.of(strict.state(), rollout, page().layout()).orElseThrow().onStart())
                .contains("frozen rollouts in us-east (sale)");
    }

    @Test
    void of_many_metrics_five_get_a_column_and_what_is_served_comes_first() {
        var metrics = new TreeMap<>(Map.of("loss", "0.1"));
        IntStream.range(0, 200).forEach(number -> metrics.put("class_" + number, "0.5"));
        var wide = new VersionId("wide");
        ModelVersion like = town.stored(Town.V1);
        town.does(Town.OPERATOR, new Command.RegisterVersion(Town.DIGITS, wide, "", like.artifacts(), like.ioSchema(),
                like.lineage(), metrics));
        ModelPage page = page().with(town.state(), List.of(new VersionEntries(town.state()).of(town.stored(wide))),
                false);
        assertThat(page.metrics().names()).hasSize(5).contains("loss");
        assertThat(Page.of("console/model.jte", page)).containsSubsequence("Version v1</a> serves in ap-south",
                "five of the metrics");
    }

    @Test
    void one_region_can_be_rolled_back_or_stopped_alone() {
        town.live(Town.V2);

        assertThat(page().inOneRegion().stream().flatMap(List::stream))
                .filteredOn(button -> button.name().endsWith("eu-west")).hasSize(2)
                .allSatisfy(button -> {
                    assertThat(button.body()).contains("\"regions\":[\"eu-west\"]");
                    assertThat(button.words()).contains("eu-west").doesNotContain("us-east");
                }).anySatisfy(
                        button -> assertThat(button.words()).contains("will serve digits v1", "quarantines nothing"));
    }

    @Test
    void a_stop_in_the_last_region_after_a_failed_analysis_says_that_it_quarantines() {
        RolloutId id = town.rollout(Town.V2, Town.AP, Town.US);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, Town.AP));

        assertThat(page().inOneRegion().stream().flatMap(List::stream))
                .filteredOn(button -> button.name().equals("Stop serving in us-east"))
                .singleElement().satisfies(button -> assertThat(button.words()).contains("will quarantine digits v2")
                        .doesNotContain("not a quarantine", "stays open"));
        assertThat(new Preview(town.state(), Town.OPERATOR).stop(Town.DIGITS, List.of(Town.EU)).words())
                .contains("may still quarantine");
    }

    @Test
    void a_stop_in_one_region_says_that_it_ends_the_rollout_in_those_that_wait_for_it() {
        town.advance(town.rollout(Town.V2, Town.US, Town.EU), Town.US);

        assertThat(page().inOneRegion().stream().map(List::getLast))
                .filteredOn(button -> button.words().contains("The rollout of digits v2 ends in all its regions"))
                .extracting(RegionButton::name).containsExactly("Stop serving in us-east");
    }

    @Test
    void a_band_without_room_for_its_name_has_it_under_the_pointer_and_in_a_list() {
        ModelPage page = page().with(List.of(serves(Town.AP, "old", 0), serves(Town.AP, "new", 99)),
                Instant.ofEpochSecond(100));

        assertThat(Page.of("console/model.jte", page)).containsSubsequence("<title>Version new</title>",
                "ap-south: new", "ap-south: old");
    }
}
