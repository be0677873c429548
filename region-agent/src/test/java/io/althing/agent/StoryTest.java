package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.REGIONS;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three agents, the real registry, a clock moved by hand. */
class StoryTest {
    private final World world;

    StoryTest(@TempDir Path directory) {
        world = new World(directory);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private List<Vote> votes() {
        return world.read(s -> s.all(Table.VOTES, ""));
    }

    private List<RollbackVote> rollbackVotes() {
        return world.read(s -> s.all(Table.ROLLBACK_VOTES, ""));
    }

    private int widest(Region region) {
        return world.station(region).router.history().stream().mapToInt(ActualWeights::canaryWeight).max().orElse(0);
    }

    /** Until v3 runs as a canary in a region. */
    private RolloutId canaryOfV3() {
        world.serving();
        RolloutId id = world.rollout(V3);
        world.until("a canary runs in ap-south", () -> world.weight(AP) == 1_000);
        return id;
    }

    @Test
    void eu_west_rejects_going_to_all_at_once_and_accepts_the_amended_file() {
        world.writePolicy(AP, "ap-south-rejected");
        world.proposeGlobal();
        world.until("a rejection", () -> world.read(s -> s.all(Table.POLICY_SETS, "")).stream()
                .anyMatch(e -> e.state() == PolicySet.State.REJECTED));
        PolicySet rejected = world.read(s -> s.all(Table.POLICY_SETS, "")).get(0);

        assertThat(rejected.votes()).filteredOn(v -> !v.accept()).singleElement().satisfies(vote -> {
            assertThat(vote.region()).isEqualTo(EU);
            assertThat(vote.objections())
                    .contains(new PolicySet.Objection(AP, "spec.strategy", "allAtOnce",
                            "accepts.others.forbidStrategies: [allAtOnce]"));
        });
        assertThat(world.actual()).isZero();

        world.writePolicy(AP, "ap-south");
        world.until("policy set 1", () -> world.actual() == 1);
    }

    @Test
    void a_better_version_goes_wave_by_wave_to_all_traffic_everywhere() {
        world.serving();
        RolloutId id = world.rollout(V2);
        world.until("ap-south at 25 %", () -> world.weight(AP) == 2_500);

        assertThat(world.weight(EU)).as("eu-west waits for the first wave").isZero();
        world.until("v2 is live", () -> REGIONS.stream().allMatch(r -> world.serves(r, V2)));
        assertThat(world.state(id)).isEqualTo(Rollout.State.SUCCEEDED);
        for (var region : REGIONS) {
            assertThat(world.station(region).journal.entries()).isEmpty();
        }
        assertThat(rollbackVotes()).isEmpty();
        world.passes(1_000);
        assertThat(world.station(AP).status().analyses()).as("nothing is judged any more").isEmpty();
    }

    @Test
    void a_policy_agreed_on_during_a_rollout_does_not_change_how_regions_vote_on_it() {
        world.serving();
        world.station(AP).accuracy.put(V3, 0.95);
        world.station(US).accuracy.put(V3, 0.95);
        world.rollout(V3);
        world.until("a canary runs in ap-south", () -> world.weight(AP) == 1_000);
        world.proposeGlobal(text -> text + "    untrustedRegions: 1\n");
        world.until("policy set 2", () -> world.actual() == 2);
        world.station(AP).accuracy.put(V3, 0.2);
        world.until("eu-west votes", () -> votes().stream().anyMatch(vote -> vote.region().equals(EU)));

        assertThat(votes()).filteredOn(vote -> vote.region().equals(EU)).singleElement()
                .satisfies(vote -> assertThat(vote.basis()).contains("checks of ap-south give evidence"));
    }

    @Test
    void a_bad_version_is_taken_back_by_its_region_at_once_and_by_vote_everywhere() {
        RolloutId id = canaryOfV3();
        world.until("an analysis fails", () -> !world.station(AP).journal.entries().isEmpty()
                || !world.station(US).journal.entries().isEmpty());
        int widestInAp = widest(AP);
        int widestInUs = widest(US);
        world.passes(1_000);

        assertThat(REGIONS).allSatisfy(r -> assertThat(world.serves(r, V1)).isTrue());
        assertThat(widest(AP)).as("ap-south went no further once an analysis had failed").isEqualTo(widestInAp);
        assertThat(widest(US)).as("nor did us-east").isEqualTo(widestInUs);
        assertThat(widest(EU)).as("eu-west was waiting").isZero();
        RollbackVote rollbackVote = rollbackVotes().get(0);
        assertThat(rollbackVote.result()).isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(votes()).filteredOn(v -> v.choice() == Vote.Choice.ROLLBACK).hasSizeGreaterThanOrEqualTo(2);
        assertThat(rollbackVote.counts().orElseThrow().rule()).startsWith("majority");
        assertThat(world.state(id)).isIn(Rollout.State.ROLLED_BACK, Rollout.State.ROLLING_BACK);
        world.until("recovery", () -> world.state(id) == Rollout.State.RECOVERED);
        assertThat(world.read(s -> s.all(Table.VERSIONS, "")).stream().filter(v -> v.version().equals(V3)))
                .allSatisfy(v -> assertThat(v.quarantine()).isPresent());
        assertThat(world.station(AP).status().journal().waiting()).isZero();
    }

    @Test
    void a_region_follows_a_rollback_without_waiting_for_a_quorum_far_away() {
        RolloutId id = canaryOfV3();
        world.station(AP).link.now(FakeLink.Trouble.QUORUM_FAR);
        world.abort(id);
        world.passes(100);

        assertThat(world.serves(AP, V1)).isTrue();
    }

    @ParameterizedTest(name = "views without counts: {0}")
    @CsvSource({"false, 0", "true, 1"})
    void a_region_that_never_ran_the_version_votes_by_the_openers_counts_under_its_own_policy(boolean withoutCounts,
            int fetches) {
        canaryOfV3();
        world.station(EU).link.withoutCounts = withoutCounts;
        world.station(US).link.now(FakeLink.Trouble.CUT);
        world.until("a rollback vote", () -> !rollbackVotes().isEmpty());
        world.passes(3_000);

        assertThat(votes()).filteredOn(v -> v.region().equals(EU)).singleElement().satisfies(vote -> {
            assertThat(vote.choice()).isEqualTo(Vote.Choice.ROLLBACK);
            assertThat(vote.basis()).startsWith("no checks here; the ").contains("under this region's policy");
            assertThat(vote.evidence().metrics()).isEmpty();
        });
        assertThat(world.station(EU).link.blobsRead).isEqualTo(fetches);
    }

    @Test
    void a_cut_off_region_takes_its_canary_back_alone_and_tells_it_once_when_it_returns() {
        RolloutId id = canaryOfV3();
        world.station(AP).link.now(FakeLink.Trouble.CUT);
        world.until("ap-south went back", () -> world.serves(AP, V1));

        assertThat(world.station(AP).status().link().up()).isFalse();
        assertThat(world.station(AP).status().journal().waiting()).isEqualTo(1);
        world.passes(2_000);
        assertThat(world.serves(AP, V1)).as("still, while the registry's target says 10 %").isTrue();

        world.station(AP).link.now(FakeLink.Trouble.NONE);
        world.until("told", () -> world.station(AP).status().journal().waiting() == 0);
        world.passes(3_000);
        assertThat(world.station(AP).link.told()).filteredOn(t -> t.startsWith("failed-analysis"))
                .hasSizeLessThanOrEqualTo(1);
        assertThat(world.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(world.station(AP).router.history().stream().skip(3)).extracting(f -> f.canaryWeight())
                .as("never forward again").allMatch(w -> w == 0);
    }

    @Test
    void a_region_that_hears_the_quorum_keeps_its_canary_however_short_its_policys_patience_is() {
        world.writePolicy(AP, "ap-south", text -> text.replace("after: 5s", "after: 1s"));
        world.serving();
        world.rollout(V2);
        world.until("v2 is live", () -> REGIONS.stream().allMatch(r -> world.serves(r, V2)));

        assertThat(world.station(AP).journal.entries()).isEmpty();
    }

    @Test
    void a_region_cut_off_with_a_harmless_canary_goes_back_after_the_time_its_policy_allows() {
        world.serving();
        RolloutId id = world.rollout(V2);
        world.until("ap-south at 10 %", () -> world.weight(AP) == 1_000);
        world.station(AP).link.now(FakeLink.Trouble.CUT);
        world.passes(2_500);
        assertThat(world.weight(AP)).as("five seconds after it last heard a quorum, which is up to two seconds ago")
                .isEqualTo(1_000);
        world.passes(3_000);
        assertThat(world.weight(AP)).isZero();

        world.station(AP).link.now(FakeLink.Trouble.NONE);
        world.passes(3_000);
        assertThat(world.weight(AP)).as("held on the safer version").isZero();
        assertThat(world.part(id, AP).phase()).as("and the registry knows").isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        world.until("the act is known", () -> world.station(AP).status().journal().waiting() == 0);
        world.until("the others serve v2", () -> world.state(id) == Rollout.State.SUCCEEDED_PARTLY);
        assertThat(world.serves(AP, V1)).isTrue();
        assertThat(world.serves(EU, V2)).isTrue();
    }

    @Test
    void a_version_that_no_region_can_load_ends_its_rollout_within_seconds_with_the_reason() {
        world.serving();
        world.broken.add(V2);
        RolloutId id = world.rollout(V2);
        world.passes(3_000);

        assertThat(world.state(id)).isEqualTo(Rollout.State.ROLLED_BACK);
        assertThat(world.read(s -> s.get(Table.ROLLOUTS, id.value())).orElseThrow().why())
                .contains("cannot serve digits v2: the file is no ONNX model");
        assertThat(REGIONS).allSatisfy(r -> assertThat(world.serves(r, V1)).isTrue());
    }

    @Test
    void a_version_that_can_be_loaded_by_now_is_not_refused_for_what_was_before() {
        world.serving();
        world.away.add(V2);
        RolloutId aborted = world.rollout(V2);
        world.passes(1_000);
        world.abort(aborted);
        world.away.clear();
        world.passes(180_000);
        RolloutId second = world.rollout(V2);
        world.until("v2 is live", () -> world.state(second) == Rollout.State.SUCCEEDED);

        world.broken.add(V3);
        RolloutId refused = world.rollout(V3);
        world.until("v3 is refused", () -> world.state(refused) == Rollout.State.ROLLED_BACK);
        world.broken.clear();
        world.passes(20_000);
        RolloutId fourth = world.rollout(V3);
        world.until("v3 gets traffic", () -> world.weight(AP) > 0 || world.state(fourth).ended());
        assertThat(world.state(fourth)).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void a_version_whose_server_stays_away_is_refused_after_two_minutes() {
        world.serving();
        world.away.add(V2);
        RolloutId id = world.rollout(V2);
        world.passes(110_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
        world.until("it is refused", () -> world.state(id) == Rollout.State.ROLLED_BACK);
        assertThat(world.rollout(id).why()).contains("its server does not answer");
    }

    @Test
    void a_restart_never_undoes_a_local_rollback_and_the_letter_is_still_sent_once() {
        canaryOfV3();
        world.station(AP).link.now(FakeLink.Trouble.CUT);
        world.until("ap-south went back", () -> world.serves(AP, V1));
        world.station(AP).restart();
        world.passes(1_000);
        assertThat(world.serves(AP, V1)).isTrue();

        world.station(AP).link.now(FakeLink.Trouble.NONE);
        world.passes(200);
        assertThat(world.weight(AP)).isZero();
        world.until("told", () -> world.station(AP).status().journal().waiting() == 0);
        world.passes(2_000);
        assertThat(world.station(AP).router.history().stream().skip(3)).allMatch(f -> f.canaryWeight() == 0);
        assertThat(world.station(AP).link.told()).filteredOn(t -> t.startsWith("failed-analysis"))
                .hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void a_restart_in_the_middle_of_a_step_goes_on_with_the_evidence_it_had() {
        world.serving();
        world.rollout(V2);
        world.until("some checks", () -> !world.station(AP).status().analyses().isEmpty()
                && world.station(AP).status().analyses().get(0).state().evidence().check() >= 3);
        world.station(AP).restart();
        world.passes(700);

        assertThat(world.station(AP).status().analyses().get(0).state().evidence().check()).isGreaterThanOrEqualTo(4);
        world.until("v2 is live", () -> REGIONS.stream().allMatch(r -> world.serves(r, V2)));
    }

    @Test
    void two_agents_of_one_region_do_no_harm_to_each_other() {
        world.second(AP);
        RolloutId id = canaryOfV3();
        world.until("v3 is taken back", () -> world.state(id) == Rollout.State.RECOVERED);

        assertThat(rollbackVotes()).hasSize(1);
        assertThat(REGIONS).allSatisfy(r -> assertThat(world.serves(r, V1)).isTrue());
    }

    @Test
    void answers_that_are_lost_or_late_change_nothing_in_the_end() {
        world.station(AP).link.now(FakeLink.Trouble.ANSWERS_LOST);
        world.station(US).link.now(FakeLink.Trouble.ANSWERS_LATE);
        world.proposeGlobal();
        world.passes(5_000);
        world.station(US).link.now(FakeLink.Trouble.NONE);
        world.passes(1_000);
        world.station(AP).link.now(FakeLink.Trouble.NONE);
        world.until("policy set 1", () -> world.actual() == 1);
        world.rollout(V1);
        world.station(AP).link.now(FakeLink.Trouble.ANSWERS_LOST);
        world.until("v1 is live", () -> REGIONS.stream().allMatch(r -> world.serves(r, V1)));
        world.station(AP).link.now(FakeLink.Trouble.NONE);
        RolloutId id = world.rollout(V3);
        world.until("a canary", () -> world.weight(AP) == 1_000);
        world.station(AP).link.now(FakeLink.Trouble.ANSWERS_LOST);
        world.until("v3 is taken back", () -> world.serves(AP, V1) && !rollbackVotes().isEmpty());
        world.station(AP).link.now(FakeLink.Trouble.NONE);
        world.until("recovered", () -> world.state(id) == Rollout.State.RECOVERED);

        assertThat(rollbackVotes()).hasSize(1);
        assertThat(world.station(AP).status().journal().waiting()).isZero();
    }

    @Test
    void a_router_that_fails_while_going_back_is_tried_again_until_it_obeys() {
        canaryOfV3();
        world.station(AP).router.breaks(true);
        world.until("the verdict is written down", () -> !world.station(AP).journal.entries().isEmpty());
        assertThat(world.weight(AP)).isEqualTo(1_000);
        world.station(AP).router.breaks(false);
        world.passes(100);

        assertThat(world.weight(AP)).isZero();
        assertThat(world.station(AP).router.actual(DIGITS).stable()).contains(V1);
    }

    @Test
    void users_who_get_what_they_had_before_have_recovered_also_if_the_agent_restarts_meanwhile() {
        REGIONS.forEach(region -> world.station(region).accuracy.put(V1, 0.82));
        RolloutId id = canaryOfV3();
        world.until("a region watches its users",
                () -> world.part(id, AP).recovery() == RegionRollout.Recovery.WATCHING);
        world.station(AP).restart();
        world.until("recovered", () -> world.state(id) == Rollout.State.RECOVERED);
    }
}
