package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.Need;
import io.althing.console.Overview;
import io.althing.console.action.RollbackButtons;
import io.althing.console.layout.PageLayout;
import io.althing.registry.Town;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PastRolloutsTest {
    @Test
    void an_escalation_is_named_once_while_the_next_rollout_goes_back_before_its_first_step() {
        Town town = Town.serving();
        RolloutId first = town.rollout(Town.V2);
        town.advance(first, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.rollout(Town.V3);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        assertThat(overview(town).needs())
                .extracting(Need::link).containsOnlyOnce("/console/rollouts/" + first);
    }

    @Test
    void a_new_model_with_a_former_name_is_in_no_region() {
        Town town = Town.serving();
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "retired"));
        town.confirmAll();
        town.at(Town.NOON);
        town.does(Town.ADMIN, new CatalogCommand.DeleteModel(Town.DIGITS, "retired"));
        town.does(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        assertThat(overview(town).lanes()).isNotEmpty().flatMap(Overview.Lane::serving).isEmpty();
        assertThat(RollbackButtons.of(town.state(), Town.DIGITS, layout()).words())
                .endsWith("no region is to serve this model.");
    }

    private static PageLayout layout() {
        return new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true, List.of());
    }

    private static Overview overview(Town town) {
        return Overview.of(town.state(), Optional.empty(), layout(), new PastRollouts());
    }
}
