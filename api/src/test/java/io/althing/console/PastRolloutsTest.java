package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RolloutId;
import io.althing.registry.Town;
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
        var layout = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true, Optional.empty());
        assertThat(Overview.of(town.state(), Optional.empty(), layout, new PastRollouts()).needs())
                .extracting(Overview.Need::link).containsOnlyOnce("/console/rollouts/" + first);
    }
}
