package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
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

import io.althing.registry.command.Activity;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.RecordActivity;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises of docs/guides/lineage.md. */
public class LineageStoryTest {
    private static final Dependency CLICKS = new Dependency("clicks:12");
    private static final ModelName RANKER = new ModelName("ranker");

    private Town town = Town.serving();

    /** A cluster in which every command about dependencies is given, and a node reports its activity. */
    public static Town told() {
        var story = new LineageStoryTest();
        story.ranker(V1);
        story.town.live(story.micro("v1.1", V1));
        story.town.does(OPERATOR, story.town.rollback(Optional.of(new VersionId("v1.1"))));
        story.town.does(OPERATOR, new CatalogCommand.ServeFeatures(CLICKS, List.of()));
        story.withClicks();
        story.town.does(OPERATOR, new CatalogCommand.WithdrawFeatures(CLICKS, List.of(EU), ""));
        story.town.does(Town.node(EU),
                new RecordActivity(Stream
                        .of(Activity.Kind.values()).map(kind -> new Activity(kind, Optional.of("olga"),
                                Optional.of(DIGITS), "something", 2, Town.NOON, Town.NOON))
                        .toList()));
        return story.town;
    }

    private static Command.RegisterVersion version(ModelName model, String name, List<Dependency> features,
            List<Dependency> components, Optional<VersionId> base) {
        Command.RegisterVersion plain = Town.version(new VersionId(name));
        return new Command.RegisterVersion(model, plain.version(), "", plain.artifacts(), plain.ioSchema(),
                new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                        new TreeMap<>(),
                        Optional.empty(), Optional.of(features), Optional.of(components), base),
                plain.metrics());
    }

    private VersionId ready(Command.RegisterVersion version) {
        town.does(OPERATOR, version);
        Town.REGIONS.forEach(region -> town.does(Town.node(region),
                new Command.ConfirmArtifacts(version.model(), version.version(), region)));
        return version.version();
    }

    private VersionId micro(String name, VersionId base) {
        return ready(version(DIGITS, name, List.of(), List.of(), Optional.of(base)));
    }

    private VersionId withClicks() {
        return ready(version(DIGITS, "v4", List.of(CLICKS), List.of(), Optional.empty()));
    }

    private void ranker(VersionId component) {
        town.does(OPERATOR, new Command.CreateModel(RANKER, "", "olga"));
        ready(version(RANKER, "v1", List.of(), List.of(Dependency.on(DIGITS, component)), Optional.empty()));
    }

    private Command rollout(ModelName model, VersionId version) {
        return new Command.RequestRollout(new RolloutId(town.ulid()), model, version, List.of(), "", Optional.empty());
    }

    private String afterRollbackOf(String version) {
        town.does(OPERATOR, town.rollback(Optional.of(new VersionId(version))));
        town.confirmAll();
        return town.target(EU).words();
    }

    @Test
    void a_rollout_is_refused_where_its_feature_set_is_not_served_and_waits_where_that_is_withdrawn() {
        VersionId version = withClicks();
        town.does(OPERATOR, new CatalogCommand.ServeFeatures(CLICKS, List.of(AP, US)));
        assertCause(town.refused(OPERATOR, rollout(DIGITS, version)))
                .has(RolloutRefusal.NEEDS_FEATURES, "clicks:12", "eu-west", "eu-west")
                .has(RolloutRefusal.BEGIN_ELSEWHERE, "ap-south,us-east");

        RolloutId id = town.rollout(version, AP);
        town.does(OPERATOR, new CatalogCommand.WithdrawFeatures(CLICKS, List.of(), ""));
        assertThat(town.waits(id, AP)).isEqualTo("dependency");
        town.does(OPERATOR, new CatalogCommand.ServeFeatures(CLICKS, List.of()));
        assertThat(town.waits(id, AP)).isEqualTo("nothing");

        town.advance(id, AP);
        assertThat(RegionView.of(town.state(), AP, 0).rollouts().getFirst().lacking()).isEmpty();
        town.does(OPERATOR, new CatalogCommand.WithdrawFeatures(CLICKS, List.of(), "lost"));
        assertThat(RegionView.of(town.state(), AP, 0).rollouts().getFirst().lacking()).get().asString()
                .contains("clicks:12");
    }

    @Test
    void a_needed_feature_set_is_withdrawn_only_with_a_reason_and_holds_up_no_rollback() {
        town.does(OPERATOR, new CatalogCommand.ServeFeatures(CLICKS, List.of()));
        town.live(withClicks());
        var withdrawal = new CatalogCommand.WithdrawFeatures(CLICKS, List.of(EU), "");
        assertCause(town.refused(OPERATOR, withdrawal)).has(CatalogRefusal.FEATURES_SERVE, "eu-west");
        town.live(V2);
        assertCause(town.refused(OPERATOR, withdrawal)).has(CatalogRefusal.FEATURES_MAY_RETURN);

        town.does(OPERATOR, new CatalogCommand.WithdrawFeatures(CLICKS, List.of(EU), "the store has lost it"));
        assertThat(afterRollbackOf("v2")).isEqualTo("v4");
        assertThat(Dependencies.unmet(town.state(), town.target(EU))).singleElement().asString().contains("clicks:12");
        assertThat(Dependencies.unmet(town.state(), town.target(US))).isEmpty();
    }

    @Test
    void a_component_must_be_stable_first() {
        ranker(V2);
        assertCause(town.refused(OPERATOR, rollout(RANKER, V1))).has(RolloutRefusal.START_COMMAND, "digits", "v2");
        town.live(V2);
        assertThat(town.does(OPERATOR, rollout(RANKER, V1))).hasAtLeastOneElementOfType(Event.RolloutRequested.class);
    }

    @Test
    void components_and_bases_keep_their_names_while_a_version_names_them() {
        town = Town.withModel();
        ranker(V2);
        micro("v3.1", V3);
        var renamed = new ModelName("sorter");
        town.does(OPERATOR, new CatalogCommand.RenameModel(RANKER, renamed, Optional.empty()));
        assertCause(town.refused(ADMIN, new CatalogCommand.DeleteVersion(DIGITS, V2, "")))
                .has(RolloutRefusal.USED_AS_COMPONENT, "sorter", "v1");
        assertCause(town.refused(ADMIN, new CatalogCommand.DeleteModel(DIGITS, "")))
                .has(RolloutRefusal.MODEL_IS_COMPONENT, "sorter", "v1");
        assertCause(town.refused(ADMIN, new CatalogCommand.RenameVersion(DIGITS, V3, new VersionId("x"))))
                .has(RolloutRefusal.USED_AS_BASE, "v3.1", "v3");

        town.does(ADMIN, new CatalogCommand.DeleteModel(renamed, ""));
        town.does(ADMIN, new CatalogCommand.DeleteModel(DIGITS, ""));
        assertThat(town.state().all(Table.DEPENDENTS, "")).isEmpty();
    }

    @Test
    void a_micro_version_returns_to_its_base_however_many_came_between_and_the_base_to_the_version_before() {
        town.live(V2);
        IntStream.rangeClosed(1, 105).forEach(n -> town.live(micro("v2." + n, V2)));
        assertThat(Retention.needed(town.state(), DIGITS)).contains(V1, V2);
        assertThat(afterRollbackOf("v2.105")).isEqualTo("v2");
        assertThat(afterRollbackOf("v2")).isEqualTo("v1");
    }

    @Test
    void a_rollback_of_a_micro_version_does_not_promote_the_next_one() {
        town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 60_000)), policy -> policy);
        town.live(micro("v1.1", V1));
        town.live(micro("v1.2", V1));
        assertThat(town.target(EU).words()).startsWith("v1.1 and v1.2");
        assertThat(afterRollbackOf("v1.1")).isEqualTo("v1");
    }

    @Test
    void nobody_is_advised_to_roll_out_a_quarantined_component() {
        town.live(V2);
        ranker(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(town.refused(OPERATOR, rollout(RANKER, V1)).detail()).contains("It is quarantined")
                .doesNotContain("rollout start");
    }

    @Test
    void a_component_that_only_the_holdback_gets_is_not_served() {
        town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 60_000)), policy -> policy);
        ranker(V1);
        town.live(V2);
        assertCause(town.refused(OPERATOR, rollout(RANKER, V1))).has(RolloutRefusal.NEEDS_COMPONENT, "v1", "digits",
                "v1");
    }

    @Test
    void whoever_needs_a_monitored_component_is_told_to_wait_for_it() {
        town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 60_000)), policy -> policy);
        String wait = "althing rollout watch " + town.live(V2) + " --until-monitored";
        ranker(V2);
        assertThat(town.refused(OPERATOR, rollout(RANKER, V1)).detail()).endsWith(wait).doesNotContain("rollout start");
        assertThat(town.refused(OPERATOR, rollout(DIGITS, V2)).detail()).endsWith(wait);
    }

    @Test
    void a_components_rollout_that_leaves_regions_out_is_not_the_whole_remedy() {
        town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 60_000)), policy -> policy);
        ranker(V2);
        town.promote(town.rollout(V2, EU), EU);
        town.confirmAll();
        assertCause(town.refused(OPERATOR, rollout(RANKER, V1))).has(RolloutRefusal.AWAIT_COMPONENT)
                .has(RolloutRefusal.START_COMMAND, "digits", "v2", "ap-south,us-east");
    }

    @Test
    void a_segment_keeps_no_micro_version_that_its_main_model_has_skipped() {
        town = Town.serving(0);
        TownSegment pro = TownSegment.created(town, "pro");
        town.live(micro("v1.1", V1));
        pro.live(ready(version(pro.model(), "v1.1", List.of(), List.of(), Optional.empty())));
        town.live(micro("v1.2", V1));
        afterRollbackOf("v1.2");
        assertThat(town.state().get(Table.TARGETS, Table.key(pro.model(), AP)).orElseThrow().stable()).isEmpty();
    }

    @Test
    void a_full_version_returns_to_the_micro_version_before_it() {
        town.live(micro("v1.1", V1));
        town.live(V2);
        assertThat(afterRollbackOf("v2")).isEqualTo("v1.1");
    }

    @Test
    void a_micro_version_needs_a_full_base_that_the_region_has_served() {
        VersionId micro = micro("v2.1", V2);
        assertCause(town.refused(OPERATOR, rollout(DIGITS, micro))).has(RolloutRefusal.NEEDS_BASE, "v2");
        assertCause(town.refused(OPERATOR, version(DIGITS, "v2.2", List.of(), List.of(), Optional.of(micro))))
                .has(RolloutRefusal.BASE_IS_MICRO, "v2");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 9})
    void skipped_micro_versions_are_neither_a_segments_canary_nor_its_way_back(int copies) {
        town = Town.serving(0);
        TownSegment pro = TownSegment.created(town, "pro").live(V1);
        town.live(micro("v1.0", V1));
        for (int i = 1; i <= copies; i++) {
            micro("v1." + i, V1);
            VersionId copy = ready(version(pro.model(), "v1." + i, List.of(), List.of(), Optional.empty()));
            if (i < copies) {
                pro.live(copy);
            } else {
                town.advance(pro.rollout(copy), AP);
            }
        }
        afterRollbackOf("v1.0");
        assertThat(pro.targets()).containsOnly(copies > 8 ? "nothing" : "v1");
    }

    @Test
    void a_rollback_ends_the_next_micro_versions_rollout_before_its_approval() {
        town.live(micro("v1.1", V1));
        RolloutId next = town.requests(micro("v1.2", V1));
        afterRollbackOf("v1.1");
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.ABORTED);
    }

    @Test
    void a_rollback_ends_the_next_micro_versions_canary_where_the_version_was_never_served() {
        town.promote(town.rollout(micro("v1.1", V1), AP), AP);
        town.advance(town.rollout(micro("v1.2", V1)), US);
        afterRollbackOf("v1.1");
        assertThat(town.target(US).words()).isEqualTo("v1");
    }

    @Test
    void a_rollback_moves_no_users_onto_a_base_that_a_region_has_to_keep() {
        town.promote(town.rollout(V2, EU), EU);
        town.advance(town.rollout(micro("v1.1", V1), AP), AP);
        afterRollbackOf("v1");
        assertThat(town.target(AP).canary()).isPresent();
    }

    @Test
    void late_harm_of_a_micro_version_takes_the_region_out_of_the_next_ones_rollout() {
        RolloutId harmful = town.live(micro("v1.1", V1));
        town.advance(town.rollout(micro("v1.2", V1)), AP);
        town.does(Town.agent(AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), harmful, AP));
        assertThat(town.target(AP).words()).isEqualTo("v1");
    }

    @Test
    void an_aborted_rollout_of_the_base_leaves_it_the_way_back() {
        town.live(micro("v1.1", V1));
        town.live(micro("v1.2", V1));
        town.does(OPERATOR, new Command.AbortRollout(town.requests(V1), "too slow"));
        assertThat(afterRollbackOf("v1.2")).isEqualTo("v1");
    }
}
