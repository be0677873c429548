package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.AgentStatus;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is said of a metric other than the one that decides. */
class UnprovenMetricTest extends UsersStory {
    private static final String WAITS = "{setWeight: 25}, {pause: {}}";
    private static final String ANALYSIS = "interval: 1s, minSampleSize: 100, maxDuration: 20m";

    UnprovenMetricTest(@TempDir Path directory) {
        super(directory);
    }

    private AgentStatus.Analysis analysis() {
        return world.station(AP).status().analyses().getFirst();
    }

    @ParameterizedTest
    @CsvSource({"10m, ABSTAIN, neither harm nor safety is shown yet", "1s, KEEP, 'does not ask for that: bought'"})
    void a_proof_of_one_metric_is_no_all_clear_for_another(String window, Vote.Choice choice, String basis) {
        policy(steps(WAITS), ANALYSIS,
                ERRORS + ", {name: bought, kind: rate, bad: decrease, labelWindow: " + window + "}");
        users.perTick = 8;
        users.buying = Map.of(V1, 0.1, V2, 0.1);
        RolloutId id = world.rollout(V2, AP);
        world.passes(15_000);
        assertThat(analysis().state().words()).doesNotContain("every gating metric")
                .contains(choice == Vote.Choice.KEEP ? "not shown to be safe" : "bought has no values yet");
        assertThat(StatusPage.json(world.station(AP).status())).contains("\"figures\":\"").contains(" points (");

        world.callVote(id);
        world.until("it votes", () -> !world.events(Event.VoteCast.class).isEmpty());

        Vote vote = world.events(Event.VoteCast.class).getFirst().vote();
        assertThat(vote.choice()).isEqualTo(choice);
        assertThat(vote.basis()).contains(basis);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.1, 0.9})
    void a_dry_run_has_failed_once_its_harm_is_proven(double refunds) {
        policy(steps(WAITS), ANALYSIS,
                ERRORS + ", {name: bought, kind: rate, bad: increase, labelWindow: 1s, dryRun: true}");
        users.perTick = 8;
        users.buying = Map.of(V1, 0.1, V2, refunds);
        world.rollout(V2, AP);
        world.passes(15_000);

        assertThat(analysis().metrics().getLast().failed()).isEqualTo(refunds > 0.5);
    }
}
