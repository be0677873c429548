package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.store.Consistency;
import io.althing.store.MemoryStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rollouts of 32 regions go on where all that happens at once would not fit into an audit entry. */
class FullEntryTest {
    private static final String CAUSE = "障\"\u0001😀".repeat(200);

    private final Town town = Town.withModel();
    private final List<Region> regions = Stream.concat(Town.REGIONS.stream(),
            IntStream.range(3, 32).mapToObj(i -> new Region("r".repeat(46) + i))).toList();
    private final List<Region> others = regions.subList(1, 32);

    /** v1 serves everywhere, and all other regions require these. */
    private void agreed(Region... required) {
        regions.stream().skip(3).forEach(region -> {
            town.does(Town.ADMIN, new Command.AddRegion(region, "key of " + region, ""));
            town.does(Town.agent(region), new Command.SendHeartbeat(region));
            town.does(Town.OPERATOR, new Command.ReleaseRegion(region, ""));
        });
        RolloutId first = town.rollout(Town.V1);
        regions.forEach(region -> town.promote(first, region));
        town.does(Town.ADMIN, new Command.ProposeGlobalPolicy(new GlobalPolicy(List.of(regions),
                GlobalPolicy.Barrier.FREE, 0, 50, GlobalPolicy.QuorumRule.ALL, Papers.global().policy().rollbackVote()),
                Blob.of(new byte[1])));
        regions.forEach(r -> town.does(Town.agent(r), Papers.policy(Papers.regionPolicy(r)
                .with(new RegionPolicy.Gates(0, 0, others.contains(r) ? List.of(required) : List.of())))));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        regions.forEach(r -> town.does(Town.agent(r), Papers.accept(r, 1, 1)));
    }

    /** What a store says that has taken all that the town was asked. */
    private <T> T stored(Function<RegistryState, T> query) {
        try (var store = new MemoryStore(new NodeId("node-a"), new Registry((key, statement, signature) -> true),
                Codecs.create(), InstantSource.fixed(Town.NOON))) {
            town.asked().forEach(asked -> assertThat(store.propose(asked, Duration.ZERO).join().rejection()).isEmpty());
            return store.read(new Consistency.Local(), query).join().value();
        }
    }

    private RolloutId onlyOneCanServe() {
        agreed();
        RolloutId id = town.rollout(Town.V2);
        for (Region region : others) {
            town.advance(id, region);
            town.does(Town.agent(region), new Command.ReportUnservable(Town.DIGITS, region,
                    town.target(region).index(), Town.V2, CAUSE, Town.signed(region)));
            town.confirm(region);
        }
        return id;
    }

    @Test
    void the_last_confirmation_ends_a_rollout_that_all_others_left_for_long_reasons() {
        RolloutId id = onlyOneCanServe();
        town.promote(id, Town.AP);
        Rollout ended = stored(state -> state.get(Table.ROLLOUTS, id.value()).orElseThrow());
        assertThat(ended.state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);
        assertThat(ended.why()).startsWith("served everywhere but in eu-west")
                .contains("cannot serve digits v2: " + CAUSE.substring(0, 2)).endsWith("...)");
    }

    @Test
    void a_deadline_names_late_regions_that_have_long_reasons() {
        agreed();
        RolloutId id = town.rollout(Town.V2);
        regions.forEach(region -> town.advance(id, region));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        regions.forEach(region -> town.does(Town.agent(region), new Command.ReportUnservable(Town.DIGITS, region,
                town.target(region).index(), Town.V1, CAUSE, Town.signed(region))));
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        Rollout ended = stored(state -> state.get(Table.ROLLOUTS, id.value()).orElseThrow());
        assertThat(ended.state()).isEqualTo(Rollout.State.ESCALATED);
        assertThat(ended.why()).startsWith("the rollback is not confirmed in time by ap-south");
    }

    @Test
    void a_region_that_all_others_require_is_held_during_many_rollouts() {
        agreed(Town.AP);
        List<RolloutId> rollouts = IntStream.range(0, 10).mapToObj(i -> waitingForIt(new ModelName("m" + i))).toList();
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "moving"));
        while (!Regions.departing(town.state()).isEmpty()) {
            town.does(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
        }
        List<RegionRollout> parts = stored(
                state -> rollouts.stream().flatMap(id -> state.all(Table.REGION_ROLLOUTS, id + "/").stream()).toList());
        assertThat(parts).hasSize(320).allMatch(part -> part.phase() == RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    @Tag("long")
    void a_region_returns_that_missed_more_versions_than_an_entry_can_name() {
        Region gone = regions.getLast();
        agreed();
        town.absent(gone);
        for (int i = 0; i < 45; i++) {
            RolloutId id = waitingForIt(new ModelName("m" + i));
            regions.subList(0, 31).forEach(region -> town.advance(id, region));
        }
        town.does(Town.ADMIN, new Command.ReturnRegion(gone, ""));
        RegionRecord back = stored(state -> state.get(Table.REGIONS, gone.value()).orElseThrow());
        assertThat(back.absent()).isFalse();
    }

    @Test
    void no_rollout_requires_a_region_that_was_drained_and_removed_during_many() {
        agreed(Town.AP);
        List<RolloutId> rollouts = IntStream.range(0, 4).mapToObj(i -> waitingForIt(new ModelName("m" + i))).toList();
        rollouts.forEach(id -> town.does(Town.OPERATOR, new Command.PauseRollout(id, "")));
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "closing"));
        town.does(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(Town.AP), "closing"));
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-ap-south"), Town.AP, "127.0.0.1:10",
                Command.MembershipChange.REMOVED, ""));
        town.does(Town.ADMIN, new Command.RemoveRegion(Town.AP, ""));
        rollouts.forEach(
                id -> town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, "")));
        assertThat(rollouts).extracting(id -> town.part(id, Town.EU).phase()).containsOnly(RegionRollout.Phase.WAITING);
    }

    private RolloutId waitingForIt(ModelName model) {
        town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
        Command.RegisterVersion like = Town.version(Town.V1);
        town.does(Town.OPERATOR, new Command.RegisterVersion(model, Town.V1, "", like.artifacts(), like.ioSchema(),
                like.lineage(), like.metrics()));
        regions.subList(0, 17).forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(model, Town.V1, r)));
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, model, Town.V1, List.of(), ""));
        return id;
    }
}
