package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.layout.PageLayout;
import io.althing.console.rollout.RolloutPage;
import io.althing.registry.Town;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the pages tell a person whose roles are limited to one region. */
class RegionalOperatorTest {
    private final Town town = Town.serving();

    private String notes(RolloutId id) {
        var eve = new Actor("eve", Town.OPERATOR.kind(), Optional.empty(), Town.OPERATOR.roles(), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of(), List.of(Town.EU))));
        var frame = new PageLayout("Rollout", "overview", Town.EU, eve, Optional.empty(), true, List.of());
        return String.join(" ", RolloutPage.of(town.state(), id, frame).orElseThrow().whoMay());
    }

    @Test
    void the_command_that_closes_a_way_back_is_named_while_it_is_open() {
        RolloutId id = town.live(Town.V2);
        town.live(Town.V3);
        assertThat(notes(id)).contains("althing rollback digits v2 --regions eu-west --reason TEXT",
                "does not roll back what digits serves (v3)", "A rollback of v3 would now return to v2");

        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        assertThat(notes(id)).contains("A quarantine needs").doesNotContain("althing rollback");
    }
}
