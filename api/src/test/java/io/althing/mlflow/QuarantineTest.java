package io.althing.mlflow;

import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.Cause;
import io.althing.registry.Town;
import io.althing.registry.VersionDetails;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.AliasName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which version MLflow's clients get. */
class QuarantineTest {
    private final Town town = Town.serving();

    /** With events that no rule has completed, as an earlier release stored them. */
    private View view(Event... stored) {
        return new View(Registry.after(town.state(), new Outcome.Accepted(List.of(stored)), Town.NOON), "https://here");
    }

    @Test
    void latest_passes_over_quarantined_versions_and_their_numbers_give_them_with_the_reason() {
        town.live(V2);
        town.live(V3);
        town.does(OPERATOR, town.rollback(Optional.of(V3)));
        town.confirmAll();
        town.does(OPERATOR, town.rollback(Optional.of(V2)));

        assertThat(view().aliased("digits", "latest").version()).isEqualTo(V1);
        assertThat(view().latest(DIGITS, List.of())).extracting(VersionDetails::version).containsExactly(V1);
        assertThat(view().tags(view().version("digits", 3)).get(MlflowResource.QUARANTINE)).startsWith("rolled back");
        assertThat(view().tags(view().version("digits", 1))).isEmpty();
    }

    @Test
    void an_alias_and_a_stage_that_were_stored_with_a_quarantined_version_do_not_give_it() {
        town.doesAt(OPERATOR, 0, new Command.MoveAlias(DIGITS, new AliasName("champion"), V2));
        town.does(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, V2, DeclaredStage.PRODUCTION, false));
        var harm = new Event.VersionQuarantined(DIGITS, V2, new Cause.Text("harm"));

        assertThat(view(harm).aliased("digits", "champion").version()).isEqualTo(V1);
        assertThat(view(harm).latest(DIGITS, List.of(DeclaredStage.PRODUCTION))).isEmpty();
        assertThatThrownBy(
                () -> view(harm, new Event.VersionQuarantined(DIGITS, V1, new Cause.Text("worse"))).aliased("digits",
                        "champion"))
                .hasMessageContaining("version 2 of digits, which is quarantined (harm)");
    }

    @Test
    void only_a_version_without_a_quarantine_can_be_copied() {
        View view = view(new Event.VersionQuarantined(DIGITS, V2, new Cause.Text("harm")));

        view.requireCopyable(DIGITS, V1);
        assertThatThrownBy(() -> view.requireCopyable(DIGITS, V2)).hasMessageContaining("is quarantined (harm)");
    }

    @Test
    void a_region_gives_what_most_of_its_users_get_unless_an_alias_has_its_name() {
        var rollout = town.rollout(V2, Town.AP);
        town.advance(rollout, Town.AP);
        assertThat(view().aliased("digits", "ap-south").version()).isEqualTo(V1);

        town.promote(rollout, Town.AP);
        assertThat(view().aliased("digits", "ap-south").version()).isEqualTo(V2);
        assertThat(view().aliased("digits", "eu-west").version()).isEqualTo(V1);

        town.doesAt(OPERATOR, 0, new Command.MoveAlias(DIGITS, new AliasName("ap-south"), V3));
        assertThat(view().aliased("digits", "ap-south").version()).isEqualTo(V3);

        town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(Town.EU), "closed"));
        assertThatThrownBy(() -> view().aliased("digits", "eu-west")).hasMessageContaining("does not serve digits");
    }
}
