package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.catalog.Pointers;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PointersTest {
    private static final AliasName CHAMPION = new AliasName("champion");

    private final Town town = Town.serving();

    private void alias(AliasName name, VersionId version) {
        town.doesAt(OPERATOR, 0, new Command.MoveAlias(DIGITS, name, version));
    }

    private void declare(VersionId version, DeclaredStage stage) {
        town.does(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, version, stage, true));
    }

    private DeclaredStage stage(VersionId version) {
        return town.state().get(Table.VERSION_DETAILS, Table.key(DIGITS, version)).orElseThrow().stage();
    }

    private List<VersionId> aliased() {
        return town.state().all(Table.ALIASES, "").stream()
                .flatMap(alias -> Pointers.resolved(town.state(), alias).stream()).map(Alias::version).toList();
    }

    @Test
    void a_rollback_hands_aliases_and_production_to_its_target_in_the_same_entry() {
        declare(V1, DeclaredStage.PRODUCTION);
        town.live(V2);
        declare(V2, DeclaredStage.PRODUCTION);
        alias(CHAMPION, V2);
        alias(new AliasName("next"), V3);

        assertThat(town.does(OPERATOR, town.rollback(Optional.of(V2))))
                .contains(new Event.AliasMoved(DIGITS, CHAMPION, V1));
        assertThat(aliased()).containsExactly(V1, V3);
        assertThat(List.of(stage(V1), stage(V2))).containsExactly(DeclaredStage.PRODUCTION, DeclaredStage.ARCHIVED);
    }

    @Test
    void production_gives_the_target_although_a_version_between_had_that_stage() {
        town.live(V2);
        town.live(V3);
        List.of(V1, V2, V3).forEach(version -> declare(version, DeclaredStage.PRODUCTION));

        town.does(OPERATOR, new Command.RollbackModel(DIGITS, Optional.of(V3), Optional.of(V1), List.of(), "harm"));

        assertThat(List.of(stage(V1), stage(V2), stage(V3))).containsExactly(DeclaredStage.PRODUCTION,
                DeclaredStage.ARCHIVED, DeclaredStage.ARCHIVED);
    }

    @Test
    void the_target_is_that_of_the_regions_which_had_the_version() {
        town.promote(town.rollout(V2, Town.AP), Town.AP);
        town.promote(town.rollout(V3, Town.AP), Town.AP);
        alias(CHAMPION, V3);

        town.does(OPERATOR, town.rollback(Optional.of(V3)));

        assertThat(aliased()).containsExactly(V2);
    }

    @Test
    void a_failed_canary_leaves_staging_and_takes_production_from_nobody() {
        declare(V1, DeclaredStage.PRODUCTION);
        declare(V2, DeclaredStage.STAGING);
        town.advance(town.rollout(V2), Town.AP);

        town.does(OPERATOR, town.rollback(Optional.of(V2)));

        assertThat(List.of(stage(V1), stage(V2))).containsExactly(DeclaredStage.PRODUCTION, DeclaredStage.ARCHIVED);
    }

    @Test
    void with_nothing_to_return_to_the_alias_is_deleted() {
        alias(CHAMPION, V1);
        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(), "harm"));
        town.confirmAll();

        assertThat(town.does(OPERATOR, town.rollback(Optional.of(V1))))
                .contains(new Event.AliasDeleted(DIGITS, CHAMPION));
    }

    @Test
    void more_aliases_than_an_entry_holds_lead_to_the_target_too() {
        town.live(V2);
        IntStream.range(0, 300).forEach(i -> alias(new AliasName("a".repeat(250) + i), V2));

        assertThat(town.does(OPERATOR, town.rollback(Optional.of(V2)))).hasSizeLessThan(50);
        assertThat(aliased()).hasSize(300).containsOnly(V1);
    }

    @Test
    void no_alias_or_stage_is_given_to_a_quarantined_version_until_the_quarantine_is_lifted() {
        town.live(V2);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));

        assertCause(town.refused(OPERATOR, new Command.MoveAlias(DIGITS, CHAMPION, V2)))
                .has(RollbackRefusal.POINTER_TO_QUARANTINED);
        assertCause(
                town.refused(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, V2, DeclaredStage.PRODUCTION, false)))
                .has(RollbackRefusal.POINTER_TO_QUARANTINED);

        town.does(Town.ADMIN, new Command.LiftQuarantine(DIGITS, V2, "the labels were wrong"));
        alias(CHAMPION, V2);
        assertThat(aliased()).containsExactly(V2);
    }
}
