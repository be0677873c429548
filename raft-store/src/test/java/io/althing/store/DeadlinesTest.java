package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Clock;
import io.althing.registry.Papers;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DeadlinesTest {
    private static final int MANY = 140;

    private final Twins town = new Twins();

    private static String id(int kind, int number) {
        return String.format(Locale.ROOT, "01JAAAAAAAAAAAAAAAAAA%01d%04d", kind, number);
    }

    private void form() {
        town.does(Town.node(Town.AP), new Command.FormCluster(Town.genesis()));
        GlobalPolicy usual = Papers.global().policy();
        var many = new GlobalPolicy(usual.waves(), usual.barrier(), usual.bakeMillis(), 1_000, usual.policyQuorum(),
                usual.rollbackVote());
        town.does(Town.ADMIN, new Command.ProposeGlobalPolicy(many, Blob.of(new byte[]{1})));
        Town.REGIONS.forEach(r -> town.does(Town.agent(r), Papers.policy(r)));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Town.REGIONS.forEach(r -> town.asks(Town.agent(r), Papers.accept(r, 1, 1)));
    }

    /** A model with a version that serves everywhere and another that fails the analysis of ap-south. */
    private void failed(int number) {
        var model = new ModelName("model-" + number);
        town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
        for (var version : List.of(Town.V1, Town.V2)) {
            Command.RegisterVersion v = Town.version(version);
            town.does(Town.OPERATOR, new Command.RegisterVersion(model, version, "", v.artifacts(), v.ioSchema(),
                    v.lineage(), v.metrics()));
            town.does(Town.node(Town.AP), new Command.ConfirmArtifacts(model, version, Town.AP));
            town.does(Town.node(Town.EU), new Command.ConfirmArtifacts(model, version, Town.EU));
        }
        var first = new RolloutId(id(1, number));
        rollout(first, model, Town.V1);
        Town.REGIONS.forEach(r -> town.does(Town.CONTROLLER, new Command.AdvanceRegion(first, r, 4)));
        Town.REGIONS.forEach(r -> {
            ServingTarget target = town.state().get(Table.TARGETS, Table.key(model, r)).orElseThrow();
            town.does(Town.agent(r), new Command.ReportActual(model, r,
                    new ServingTarget.Actual(target.index(), target.stable(), Optional.empty(), 0, Instant.EPOCH),
                    "", Town.signed(r)));
        });
        var second = new RolloutId(id(2, number));
        rollout(second, model, Town.V2);
        town.does(Town.CONTROLLER, new Command.AdvanceRegion(second, Town.AP, 0));
        town.does(Town.agent(Town.AP), new Command.OpenRollbackVote(new RollbackVoteId(id(3, number)), second, Town.AP,
                Papers.evidence(1, 4.7), "accuracy fell", Blob.of("[]".getBytes(StandardCharsets.UTF_8)),
                new JournalRef("journal-1", number + 1L), Town.signed(Town.AP)));
    }

    private void rollout(RolloutId id, ModelName model, VersionId version) {
        town.does(Town.OPERATOR, new Command.RequestRollout(id, model, version, List.of(), ""));
        long revision = town.state().get(Table.ROLLOUTS, id.value()).orElseThrow().revision();
        town.apply(new Proposal("approve-" + id, Town.APPROVER,
                new NodeId("node-a"), Optional.of(revision),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "")));
    }

    private long agreed() {
        return town.state().get(Table.CLOCK, Table.ONLY).map(Clock::agreedMillis).orElse(0L);
    }

    private int open() {
        return town.state().all(Table.OPEN_ROLLBACK_VOTES, "").size();
    }

    @Test
    @Tag("long")
    void of_140_rollback_votes_due_at_once_each_tick_settles_a_few_and_time_goes_on() {
        form();
        for (int i = 0; i < MANY; i++) {
            failed(i);
        }
        assertThat(open()).isEqualTo(MANY);
        int ticks = 0;
        while (open() > 0) {
            long before = agreed();
            int left = open();
            town.does(Town.CONTROLLER, new Command.Tick(500));
            ticks++;
            assertThat(agreed()).isEqualTo(before + 500);
            assertThat(left - open()).isLessThanOrEqualTo(8);
            assertThat(ticks).isLessThan(100);
        }
        assertThat(town.state().all(Table.DEADLINES, "")).isEmpty();
    }
}
