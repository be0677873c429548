package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.history.History;
import io.althing.history.RolloutRows;
import io.althing.registry.Papers;
import io.althing.registry.ServingTarget;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RolloutId;
import io.althing.search.AuditIndex;
import io.althing.search.StateSubjects;
import io.althing.store.MemoryStore;
import io.althing.store.kv.MemoryKeyValue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A rollout's charts show the share of the traffic that its version had. */
class SharesTest {
    private static final Pattern LAST_HEIGHT = Pattern.compile("376\\.0,(\\d+)\\.0 376\\.0,88");

    private final Town town = Town.serving();

    /** The share with which each chart ends. */
    private List<String> ends(RolloutId id) {
        return charts(id, Duration.ZERO).stream().map(shares -> shares.region() + " " + percent(shares.chart()))
                .toList();
    }

    /** @param pace the time between two commands */
    private List<Shares> charts(RolloutId id, Duration pace) {
        var now = new AtomicReference<>(Town.NOON);
        InstantSource clock = now::get;
        try (var store = new MemoryStore(new NodeId("node-a"), new Registry((key, statement, signature) -> true),
                Codecs.create(), clock)) {
            town.asked().forEach(proposal -> {
                now.updateAndGet(time -> time.plus(pace));
                store.propose(proposal, Duration.ofSeconds(5)).join();
            });
            var search = new AuditIndex(store.audit(), new StateSubjects(store), new MemoryKeyValue(),
                    System::nanoTime);
            return Shares.of(RolloutRows.of(town.state(), id).orElseThrow(),
                    new History(store, search, clock).story(town.rollout(id)), clock.instant());
        }
    }

    private static int percent(String chart) {
        int height = Integer.parseInt(LAST_HEIGHT.matcher(chart).results().findFirst().orElseThrow().group(1));
        return (88 - height) * 100 / 80;
    }

    @Test
    void a_region_keeps_its_share_until_it_confirms_the_rollback() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(ends(id)).containsExactly("ap-south 10");
        town.confirmAll();
        assertThat(ends(id)).containsExactly("ap-south 0");
    }

    @Test
    void the_last_share_has_a_width_although_it_ends_the_story() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.confirm(Town.AP);
        assertThat(charts(id, Duration.ofSeconds(1)).getFirst().chart()).contains("360.3,80.0 376.0,80.0");
    }

    @Test
    void a_region_that_never_served_the_canary_has_no_chart() {
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        assertThat(ends(id)).isEmpty();
    }

    @Test
    void an_abort_does_not_take_the_users_of_an_earlier_rollout() {
        town.promote(town.rollout(Town.V2, Town.AP), Town.AP);
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "complaints"));
        town.confirmAll();
        assertThat(ends(id)).containsExactly("ap-south 100", "us-east 0");
    }

    @Test
    void a_rollback_after_the_rollout_is_no_part_of_its_charts() {
        RolloutId id = town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        assertThat(ends(id)).containsExactly("ap-south 100", "eu-west 100", "us-east 100");
    }

    @Test
    void a_bandit_is_not_drawn_as_if_it_had_stayed_at_its_first_share() {
        town.agrees(
                Papers.regionPolicy(Town.AP).withSteps(List.of(new RegionPolicy.Step.Explore(500, 9_000, "accuracy"),
                        new RegionPolicy.Step.Pause(Optional.of(2_000L)), new RegionPolicy.Step.SetWeight(10_000))));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.agent(Town.AP), new Command.ReportActual(Town.DIGITS, Town.AP, new ServingTarget.Actual(
                town.target(Town.AP).index(), Optional.of(Town.V1), Optional.of(Town.V2), 5_000, Town.NOON), "",
                Town.signed(Town.AP)));
        assertThat(ends(id)).containsExactly("ap-south (the bandit's ceiling) 90");
    }
}
