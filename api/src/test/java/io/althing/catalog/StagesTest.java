package io.althing.catalog;

import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.TownSegment;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StagesTest {
    private Town town = Town.serving();

    /** Also holds the search by stage, which goes by indexes, to the same result. */
    private Stages of(VersionId version) {
        Stages stages = VersionEntry.find(town.state(), DIGITS, version).orElseThrow().stages();
        for (Stage stage : Stage.values()) {
            var search = new VersionSearch(Optional.empty(), Optional.of(version.value()), List.of(), Set.of(stage),
                    List.of(), List.of(), MadeOf.ANYTHING, Period.ALWAYS, Order.NEWEST_FIRST);
            assertThat(search.page(town.state(), Optional.empty(), 10).items()).as("%s", stage)
                    .hasSize(stage == stages.overall() ? 1 : 0);
        }
        return stages;
    }

    private Stage declared(VersionId version, DeclaredStage stage) {
        town.does(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, version, stage, false));
        return of(version).overall();
    }

    @Test
    void the_declared_stage_counts_only_while_no_region_has_had_the_version() {
        assertThat(of(V2).overall()).isEqualTo(Stage.TRAINING);
        assertThat(declared(V2, DeclaredStage.STAGING)).isEqualTo(Stage.STAGED);
        assertThat(declared(V2, DeclaredStage.PRODUCTION)).isEqualTo(Stage.STAGED);
        assertThat(declared(V2, DeclaredStage.ARCHIVED)).isEqualTo(Stage.DEPRECATED);
        assertThat(declared(V1, DeclaredStage.STAGING)).isEqualTo(Stage.PRODUCTION);
    }

    @Test
    void a_rollout_takes_a_version_through_canary_to_production_and_deprecates_the_one_before() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        assertThat(of(V2)).isEqualTo(new Stages(Stage.CANARY, new TreeMap<>(Map.of(AP, Stage.CANARY))));

        town.promote(id, AP);
        assertThat(of(V2).overall()).isEqualTo(Stage.PRODUCTION);
        assertThat(of(V1)).isEqualTo(new Stages(Stage.PRODUCTION,
                new TreeMap<>(Map.of(AP, Stage.DEPRECATED, EU, Stage.PRODUCTION, US, Stage.PRODUCTION))));
    }

    @Test
    void an_aborted_canary_is_rolled_back_where_it_had_users() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, new Command.AbortRollout(id, "slow"));

        assertThat(of(V2)).isEqualTo(new Stages(Stage.ROLLED_BACK, new TreeMap<>(Map.of(AP, Stage.ROLLED_BACK))));
    }

    @Test
    void a_region_that_is_taken_out_before_its_first_step_has_no_stage() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.does(OPERATOR, new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.empty(), List.of(EU), "sale"));

        assertThat(of(V2)).isEqualTo(new Stages(Stage.CANARY, new TreeMap<>(Map.of(AP, Stage.CANARY))));
    }

    @Test
    void a_rollback_shows_at_once_and_outlasts_later_rollouts_and_a_stop_is_none() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP, EU, Town.US));
        assertThat(of(V2).overall()).isEqualTo(Stage.ROLLED_BACK);
        town.confirmAll();
        town.live(V3);
        town.does(ADMIN, new Command.StopServing(DIGITS, List.of(), "retired"));

        assertThat(List.of(V1, V2, V3)).map(version -> of(version).overall()).containsExactly(Stage.DEPRECATED,
                Stage.ROLLED_BACK, Stage.DEPRECATED);
    }

    @Test
    void a_segments_copy_of_a_quarantined_version_is_rolled_back() {
        TownSegment.created(town, "pro");
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));

        assertThat(found(Stage.ROLLED_BACK)).containsExactlyInAnyOrder("digits v2", "digits.pro v2");
    }

    private List<String> found(Stage stage) {
        return new VersionSearch(Optional.empty(), Optional.empty(), List.of(), Set.of(stage), List.of(), List.of(),
                MadeOf.ANYTHING, Period.ALWAYS, Order.NEWEST_FIRST)
                .page(town.state(), Optional.empty(), 1000).items().stream()
                .map(entry -> entry.version().model() + " " + entry.version().version()).toList();
    }

    @Test
    void declared_stages_are_found_among_hundreds_of_versions() {
        List<DeclaredStage> inTurns = List.of(DeclaredStage.NONE, DeclaredStage.STAGING, DeclaredStage.ARCHIVED);
        for (int number = 0; number < 900; number++) {
            var version = new VersionId("n" + number);
            town.does(OPERATOR, Town.version(version));
            town.does(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, version, inTurns.get(number % 3), false));
        }

        assertThat(found(Stage.STAGED)).hasSize(300);
        assertThat(found(Stage.DEPRECATED)).hasSize(300);
    }
}
