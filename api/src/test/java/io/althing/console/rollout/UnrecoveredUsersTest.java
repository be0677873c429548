package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.Need;
import io.althing.console.Overview;
import io.althing.console.layout.PageLayout;
import io.althing.registry.Rollout;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What "Needs a person" says of users after a rollback in two regions. */
class UnrecoveredUsersTest {
    private static final String IN_AP = "digits v2: users did not recover in ap-south after its rollback; a person must check";

    private final Town town = Town.serving();
    private final RolloutId rollout = rolledBack();

    private RolloutId rolledBack() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirm(Town.AP);
        return id;
    }

    private List<String> unrecovered() {
        var layout = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true, List.of());
        return Overview.of(town.state(), Optional.empty(), layout, new PastRollouts()).needs().stream()
                .map(Need::words).filter(words -> words.contains("did not recover")).toList();
    }

    private void reports(Region region, boolean recovered) {
        town.does(Town.agent(region), new Command.ReportRecovery(rollout, region, recovered, "", Town.signed(region)));
    }

    private void escalates() {
        while (town.rollout(rollout).state() != Rollout.State.ESCALATED) {
            town.passes(10_000);
        }
    }

    private RolloutId requested() {
        var next = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(next, Town.DIGITS, Town.V3, List.of(), "nightly"));
        return next;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void users_who_did_not_recover_are_still_named_when_another_regions_silence_escalates_the_rollout(
            boolean confirmed) {
        if (confirmed) {
            town.confirm(Town.US);
        }
        reports(Town.AP, false);
        escalates();
        assertThat(unrecovered()).containsExactly(IN_AP);

        town.absent(Town.US);
        town.does(Town.OPERATOR, new Command.AbortRollout(requested(), "not now"));
        assertThat(unrecovered()).containsExactly(IN_AP);
    }

    @Test
    void a_report_after_the_escalation_is_named() {
        town.confirm(Town.US);
        reports(Town.US, true);
        escalates();
        reports(Town.AP, false);
        assertThat(unrecovered()).containsExactly(IN_AP);
    }

    @Test
    void an_escalation_for_these_users_names_them_once() {
        town.confirm(Town.US);
        reports(Town.AP, false);
        reports(Town.US, true);
        assertThat(unrecovered()).containsExactly("digits v2: " + town.rollout(rollout).why());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_watch_that_the_next_rollout_ended_is_no_report(boolean escalated) {
        if (escalated) {
            escalates();
        }
        town.does(Town.OPERATOR, new Command.AbortRollout(town.rollout(Town.V3), "not now"));
        assertThat(unrecovered()).isEmpty();
        requested();
        assertThat(unrecovered()).isEmpty();
    }
}
