package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.OverviewSetUp;
import io.althing.console.layout.PageLayout;
import io.althing.page.Page;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The form that begins a freeze, and what a frozen rollout shows. */
class FreezePageTest extends OverviewSetUp {
    private String formFor(Actor reader) {
        return Page.of("console/freeze.jte", FreezePage.of(town.state(),
                new PageLayout("Freeze", "", Town.AP, reader, Optional.empty(), false, List.of())));
    }

    @Test
    void the_form_offers_what_the_token_covers_and_tells_others_who_may() {
        var limited = new Actor("ben", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of("dig*"), List.of(Town.EU))));

        assertThat(formFor(Town.ADMIN)).contains("ap-south", "eu-west", "us-east", "data-everywhere=\"true\"");
        assertThat(formFor(limited)).contains("eu-west", "value=\"dig*\"", "data-everywhere=\"false\"")
                .doesNotContain("ap-south");
        assertThat(formFor(Town.APPROVER)).contains("needs the role operator").doesNotContain("<form");
    }

    @Test
    void a_frozen_region_shows_its_end_as_a_time_and_the_reason_as_it_was_written() {
        String reason = "<b>until 2027-13-45T99Z";
        Instant until = Town.NOON.plus(Duration.ofDays(2));
        RolloutId rollout = town.rollout(Town.V2);
        town.does(Town.OPERATOR,
                new FreezeRollouts(new FreezeId(rollout.value()), until, List.of(), List.of(), reason));

        Journey journey = Journey.of(town.state(), town.state().get(Table.ROLLOUTS, rollout.value()).orElseThrow(),
                StepGates.clock(town.state(), Town.NOON));
        assertThat(Page.of("console/journey.jte", journey))
                .contains("is frozen until <time datetime=\"" + until + "\">", "(&lt;b&gt;until 2027-13-45T99Z)");
    }
}
