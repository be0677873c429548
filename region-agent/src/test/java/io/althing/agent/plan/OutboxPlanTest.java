package io.althing.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.registry.Cause;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two models did harm in a region, one after the other, and the registry has heard of neither. */
class OutboxPlanTest {
    private static final Region AP = new Region("ap-south");
    private static final Region EU = new Region("eu-west");
    private static final VersionId V2 = new VersionId("v2");
    private static final RolloutId DIGITS = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final RolloutId FACES = new RolloutId("01JBBBBBBBBBBBBBBBBBBBBBBB");

    private static ModelName model(RolloutId rollout) {
        return new ModelName(rollout.equals(DIGITS) ? "digits" : "faces");
    }

    private static Outbox.Letter letter(RolloutId rollout, long sequence) {
        var verdict = new Command.OpenRollbackVote(new RollbackVoteId(rollout.value()), rollout, AP,
                RegionEvidence.none(), "harm", Blob.of(new byte[0]), JournalRef.of("journal", rollout, sequence),
                Signature.UNSIGNED);
        return new Outbox.Letter(sequence, new JournalAct.WentBack(model(rollout), rollout, V2,
                JournalAct.Cause.FAILED_ANALYSIS, "harm", Optional.of(verdict)));
    }

    private static RegionView.Part canary(RolloutId id) {
        var rollout = new Rollout(id, model(id), V2, Rollout.Kind.CANARY, 1, List.of(AP, EU), "salt",
                Rollout.State.RUNNING, "olga", List.of(), "", List.of(), Optional.empty(), Optional.empty(),
                new Cause.Text(""),
                Instant.EPOCH, Optional.empty(), 15);
        var part = new RegionRollout(id, AP, RegionRollout.Phase.CANARY, Optional.of(new VersionId("v1")), 0, 1_000, 0,
                -1, -1, -2, Optional.empty(), false, 0, 0, false, List.of(), false, false, RegionRollout.Recovery.NONE,
                new Cause.Text(""), 16);
        return new RegionView.Part(rollout, part, Policies.builtIn(AP));
    }

    /** The rollouts on which the region's agent opens a vote. */
    private static Stream<RolloutId> told(Set<String> answered, RolloutId... votedOn) {
        List<RegionView.RollbackVoteView> votes = Stream.of(votedOn)
                .map(id -> new RegionView.RollbackVoteView(new RollbackVote(new RollbackVoteId(id.value()), id,
                        model(id), V2, Optional.of(EU), List.of(AP, EU), 30_000, Optional.empty(), false,
                        RollbackVote.Result.OPEN, Optional.empty(), Instant.EPOCH, 20), List.of(), Optional.empty(),
                        Optional.empty()))
                .toList();
        var view = new RegionView(AP, "town", 20, 0, 1, List.of(), List.of(canary(DIGITS), canary(FACES)), votes,
                Optional.empty(), List.of(), Optional.empty(), Policies.builtInGlobal(List.of(AP, EU)),
                new TreeMap<>());
        List<Outbox.Letter> letters = List.of(letter(DIGITS, 1), letter(FACES, 2));
        var local = new LocalState(AP, Optional.empty(), new LocalState.Contact(0, true, 0), Map.of(), Set.of(),
                Map.of(), Map.of(), new Outbox(letters, letters, "journal"), Map.of(), Map.of(),
                new LocalState.Asked(Set.of(), answered));
        return AgentPlan.plan(view, local, new AgentTime(0, Instant.EPOCH)).actions().stream()
                .filter(AgentAction.Tell.class::isInstance).map(AgentAction.Tell.class::cast)
                .map(AgentAction.Tell::command).filter(Command.OpenRollbackVote.class::isInstance)
                .map(Command.OpenRollbackVote.class::cast).map(Command.OpenRollbackVote::rollout);
    }

    @Test
    void a_region_asks_the_others_about_each_model_at_once() {
        assertThat(told(Set.of())).containsExactly(DIGITS, FACES);
    }

    @Test
    void the_vote_on_one_model_keeps_no_other_harm_from_being_told() {
        assertThat(told(Set.of(), DIGITS)).containsExactly(FACES);
    }

    @Test
    void a_verdict_that_the_registry_refuses_keeps_no_other_from_being_told() {
        String refused = Ids.request("failed-analysis", DIGITS, AP, 0, 16);
        assertThat(told(Set.of(refused))).containsExactly(FACES);
    }
}
