package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Conversion;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConversionTest {
    private static final Applied AT = new Applied(5_000, Town.NOON, Town.NOON);
    private static final List<Table<?>> DETAILS = List.of(Table.MODEL_DETAILS, Table.MODELS_BY_TITLE,
            Table.VERSION_DETAILS, Table.VERSIONS_BY_STAGE, Table.VERSIONS_BY_RUN);

    /** The town's rows at an earlier level, without the tables that it lacked. */
    private static MapState earlier(Town town, int level, List<Table<?>> lacking) {
        var state = new MapState();
        Table.all().stream().filter(table -> !lacking.contains(table) && !table.equals(Table.FEATURE_LEVEL))
                .forEach(table -> copy(town.state(), table, state));
        if (level > FeatureLevel.FIRST) {
            put(state, Table.FEATURE_LEVEL, Table.ONLY, new FeatureLevel.Agreed(level, 7));
        }
        return state;
    }

    private static <T> void copy(RegistryState from, Table<T> table, MapState to) {
        TableScan.rows(from, table, "", Optional.empty()).forEach(row -> put(to, table, row.key(), row.value()));
    }

    private static <T> void put(MapState state, Table<T> table, String key, T row) {
        state.take(new StateDelta(List.of(new StateDelta.Change<>(table, key, Optional.of(row)))));
    }

    private static List<StateDelta> convert(MapState state) {
        var written = new ArrayList<StateDelta>();
        Conversion.run(state, AT, delta -> {
            written.add(delta);
            state.take(delta);
        });
        return written;
    }

    @Test
    void a_state_of_the_first_level_gets_the_details_that_registrations_write_today() {
        Town town = Town.serving();
        MapState state = earlier(town, FeatureLevel.FIRST, DETAILS);

        convert(state);

        DETAILS.forEach(table -> assertThat(state.all(table, "")).isEqualTo(town.state().all(table, "")));
        assertThat(state.all(Table.VERSION_DETAILS, "")).extracting(VersionDetails::number).containsExactly(1L, 2L, 3L);
    }

    @Test
    void names_that_are_numbers_keep_them_and_many_versions_are_written_in_pages() {
        Town town = Town.withModel();
        IntStream.rangeClosed(1, 200).forEach(name -> town.does(Town.OPERATOR, Town.version(new VersionId("" + name))));
        MapState state = earlier(town, 21, DETAILS);

        List<StateDelta> written = convert(state);

        assertThat(state.all(Table.VERSION_DETAILS, "")).hasSize(203)
                .allMatch(details -> details.version().number().map(own -> own == details.number())
                        .orElse(details.number() > 200))
                .extracting(VersionDetails::number).doesNotHaveDuplicates();
        assertThat(written).allMatch(delta -> delta.changes().size() < 200);
    }

    @Test
    void silence_and_local_rollbacks_count_from_the_conversion_where_the_release_knew_neither() {
        Town town = Town.serving();
        town.passes(60_000);
        MapState state = earlier(town, 2, List.of(Table.HEARTBEATS));

        convert(state);

        assertThat(state.all(Table.HEARTBEATS, "")).hasSize(3).allMatch(beat -> beat.agreedMillis() == town.agreed());
        assertThat(state.get(Table.FEATURE_LEVEL, Table.ONLY))
                .contains(new FeatureLevel.Agreed(FeatureLevel.ofBuild(), AT.index()));
    }

    @Test
    void a_state_that_lacks_nothing_gets_only_the_new_level() {
        List<StateDelta> written = convert(earlier(Town.serving(), 45, List.of()));

        assertThat(written).flatExtracting(StateDelta::changes).containsExactly(new StateDelta.Change<>(
                Table.FEATURE_LEVEL, Table.ONLY, Optional.of(new FeatureLevel.Agreed(FeatureLevel.ofBuild(), 7))));
    }

    /** The town's state as a release stored it, with sentences in place of the causes of a rollout. */
    private static MapState withSentences(Town town, RolloutId id) {
        MapState state = earlier(town, 45, List.of());
        Rollout rollout = town.rollout(id);
        put(state, Table.ROLLOUTS, id.value(),
                rollout.in(rollout.state(), new Cause.Text(rollout.why()), rollout.revision()));
        rollout.scope().stream().map(region -> town.part(id, region)).forEach(part -> put(state, Table.REGION_ROLLOUTS,
                Table.key(id, part.region()), part.because(new Cause.Text(part.why()))));
        return state;
    }

    @Test
    void a_stored_sentence_keeps_its_words_and_still_tells_that_a_region_failed_and_serves_nothing() {
        Town town = Town.withModel();
        RolloutId id = town.rollout(Town.V1, Town.AP);
        MapState state = earlier(town, 45, List.of());
        String sentence = "analysis failed: 9 of 10; ap-south serves nothing of digits now, because it has served no other version that never failed";
        put(state, Table.REGION_ROLLOUTS, Table.key(id, Town.AP),
                town.part(id, Town.AP).because(new Cause.Text(sentence)));

        convert(state);

        RegionRollout part = state.get(Table.REGION_ROLLOUTS, Table.key(id, Town.AP)).orElseThrow();
        assertThat(part.why()).isEqualTo(sentence);
        assertThat(part.revision()).isEqualTo(town.part(id, Town.AP).revision());
        assertThat(part.cause().parts()).containsExactly(new Cause.AnalysisFailed("", false),
                new Cause.ServesNothing(Town.DIGITS, Town.AP));
    }

    @Test
    void a_stored_sentence_still_tells_that_a_person_paused_the_rollout() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch: back at two"));
        MapState state = withSentences(town, id);

        convert(state);

        Rollout rollout = state.get(Table.ROLLOUTS, id.value()).orElseThrow();
        assertThat(rollout.why()).isEqualTo("lunch: back at two (by olga)");
        assertThat(rollout.cause().main()).isInstanceOf(Cause.ByPerson.class);
        assertThat(state.all(Table.REGION_ROLLOUTS, id + "/"))
                .isEqualTo(town.state().all(Table.REGION_ROLLOUTS, id + "/"));
    }
}
