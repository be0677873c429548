package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ManyRequestsTest {

    private final Town town = Town.serving(policy -> Papers.approvedBy(1, policy),
            g -> new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), 1, g.policyQuorum(), g.rollbackVote()));

    @Test
    void the_limit_of_running_rollouts_holds_beside_a_thousand_requests() {
        List<RolloutId> waiting = IntStream.range(0, 1000).mapToObj(this::request).toList();
        town.rollout(Town.V2);

        RolloutId next = waiting.getFirst();
        Outcome outcome = town.asks(Town.APPROVER, Optional.of(town.rollout(next).revision()),
                new Command.ApproveRollout(next, Command.ApprovalMeaning.APPROVE, ""));

        assertThat(outcome.toString()).contains("too-many-rollouts");
    }

    private RolloutId request(int number) {
        var model = new ModelName("a" + number);
        Command.RegisterVersion like = Town.version(Town.V1);
        town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
        town.does(Town.OPERATOR, new Command.RegisterVersion(model, Town.V1, "", like.artifacts(), like.ioSchema(),
                like.lineage(), like.metrics()));
        Town.REGIONS
                .forEach(region -> town.does(Town.node(region), new Command.ConfirmArtifacts(model, Town.V1, region)));
        var id = new RolloutId("%026d".formatted(number));
        town.does(Town.OPERATOR, new Command.RequestRollout(id, model, Town.V1, List.of(), ""));
        return id;
    }
}
