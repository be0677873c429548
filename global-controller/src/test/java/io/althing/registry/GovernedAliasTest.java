package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.catalog.GovernedAlias;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.VersionId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GovernedAliasTest {
    private static final AliasName CHAMPION = new AliasName("champion");

    private final Town town = Town.serving();

    GovernedAliasTest() {
        town.does(OPERATOR, new Command.SetTag(DIGITS, GovernedAlias.TAG, CHAMPION.value()));
    }

    private VersionId champion() {
        return town.state().get(Table.ALIASES, Table.key(DIGITS, CHAMPION)).orElseThrow().version();
    }

    @Test
    void it_moves_when_all_regions_have_the_new_version_and_returns_with_the_rollback() {
        town.live(V2);
        assertThat(champion()).isEqualTo(V2);

        assertThat(town.does(OPERATOR, town.rollback(Optional.of(V2))))
                .contains(new Event.AliasMoved(DIGITS, CHAMPION, V1));
    }

    @Test
    void it_stays_while_a_region_has_the_former_version() {
        town.promote(town.rollout(V2, Town.AP), Town.AP);

        assertThat(town.target(Town.AP).stable()).contains(V2);
        assertThat(champion()).isEqualTo(V1);
    }

    @Test
    void nobody_moves_it_until_an_admin_deletes_the_tag() {
        var move = new Command.MoveAlias(DIGITS, CHAMPION, V2);
        var untag = new Command.DeleteTag(DIGITS, GovernedAlias.TAG);
        assertCause(town.refused(ADMIN, move)).has(RolloutRefusal.ALIAS_IS_GOVERNED, "digits");
        assertCause(town.refused(ADMIN, new Command.DeleteAlias(DIGITS, CHAMPION)))
                .has(RolloutRefusal.ALIAS_IS_GOVERNED);
        assertCause(town.refused(OPERATOR, untag)).has(RolloutRefusal.GOVERNED_TAG_NEEDS_ADMIN);

        town.does(ADMIN, untag);
        town.doesAt(OPERATOR, town.state().all(Table.ALIASES, "").getFirst().revision(), move);
        assertThat(champion()).isEqualTo(V2);
    }
}
