package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.command.Command;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the overview says is left to do after a fault, a stop or a rollback. */
class OverviewFaultsTest extends OverviewSetUp {
    @Test
    void a_stop_that_is_not_confirmed_is_not_hidden_by_the_fault_before_it() {
        cannotServeV1(Town.AP);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "harm"));

        assertThat(overview().lanes().getFirst().serving()).singleElement().extracting(Overview.Serving::trouble)
                .isEqualTo("not confirmed yet; cannot serve v1: the file is damaged");
    }

    @Test
    void a_confirmed_stop_ends_the_call_for_a_person_about_the_way_back_that_did_not_load() {
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP));
        cannotServeV1(Town.AP);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "harm"));
        assertThat(needs()).singleElement().asString().contains("may still serve v2");

        town.confirm(Town.AP);

        assertThat(needs()).isEmpty();
        assertThat(overview().lanes().getFirst().serving()).singleElement().extracting(Overview.Serving::trouble)
                .isEqualTo("");
    }

    @Test
    void a_region_that_serves_nothing_because_its_first_version_did_not_load_needs_a_person() {
        firstVersionDoesNotLoad();
        town.rollout(Town.V2, Town.EU);

        assertThat(town.target(Town.AP).stable()).isEmpty();
        assertThat(needs()).contains("ap-south cannot serve digits v1: the file is damaged");
    }

    @Test
    void a_first_version_that_did_not_load_needs_nobody_once_it_is_quarantined() {
        firstVersionDoesNotLoad();
        town.does(Town.OPERATOR,
                new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V1), Optional.empty(), List.of(), "given up"));

        assertThat(needs()).doesNotContain("ap-south cannot serve digits v1: the file is damaged");
    }

    @Test
    void a_restore_does_not_hide_a_region_whose_first_version_did_not_load() {
        firstVersionDoesNotLoad();
        town.does(Town.ADMIN, new Command.RenewTargets(Town.DIGITS, "restored"));
        town.confirmAll();

        assertThat(needs()).contains("ap-south cannot serve digits v1: the file is damaged");
    }

    @Test
    void a_confirmed_stop_ends_the_call_for_a_person_about_a_version_that_loaded_at_the_second_try() {
        firstVersionDoesNotLoad();
        town.advance(town.rollout(Town.V1, Town.AP), Town.AP);
        town.confirmAll();
        cannotServeV1(Town.AP);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "harm"));
        town.confirmAll();

        assertThat(needs()).isEmpty();
    }

    private void firstVersionDoesNotLoad() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "a new start"));
        town.confirmAll();
        town.advance(town.rollout(Town.V1, Town.AP), Town.AP);
        cannotServeV1(Town.AP);
        town.confirmAll();
    }
}
