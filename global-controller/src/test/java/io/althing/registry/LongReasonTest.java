package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.EntryBundle;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.Codecs;
import io.althing.registry.command.Command;
import io.althing.registry.command.EntryLinks;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.region.Applied;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The way back fits into an audit entry with as many regions and as long a reason as are allowed. */
class LongReasonTest {
    private static final AuditEntryCodec ENTRIES = Codecs.create().entries();
    private static final String REASON = "障\"\u0001😀".repeat(200);

    private final Town town = Town.withModel();

    /** 32 regions are to serve v1, and have not confirmed it. */
    private RolloutId everywhere() {
        IntStream.range(Town.REGIONS.size(), 32).mapToObj(i -> new Region("r".repeat(46) + i)).forEach(region -> {
            town.does(Town.ADMIN, new Command.AddRegion(region, "key of " + region, ""));
            town.does(Town.agent(region), new Command.SendHeartbeat(region));
            town.does(Town.OPERATOR, new Command.ReleaseRegion(region, ""));
        });
        RolloutId id = town.rollout(Town.V1);
        town.rollout(id).scope().forEach(region -> town.advance(id, region));
        return id;
    }

    /** The same for v2 after them. */
    private RolloutId replaced() {
        List<Region> regions = agreed(0);
        RolloutId id = town.rollout(Town.V2);
        regions.forEach(region -> town.advance(id, region));
        return id;
    }

    /** They serve v1, and their policies ask for so many approvals. */
    private List<Region> agreed(int approvals) {
        List<Region> regions = town.rollout(everywhere()).scope();
        regions.forEach(town::confirm);
        GlobalPolicy usual = Papers.global().policy();
        town.does(Town.ADMIN, new Command.ProposeGlobalPolicy(
                new GlobalPolicy(List.of(regions), usual.barrier(), 0, 1, GlobalPolicy.QuorumRule.MAJORITY,
                        usual.rollbackVote()),
                Blob.of(new byte[1])));
        regions.forEach(
                r -> town.does(Town.agent(r), Papers.policy(Papers.approvedBy(approvals, Papers.regionPolicy(r)))));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        regions.forEach(r -> town.does(Town.agent(r), Papers.accept(r, 1, 1)));
        return regions;
    }

    private List<Event> fits(Command command) {
        List<Event> events = fit(town.does(Town.OPERATOR, command));
        assertThat(events).filteredOn(Event.TargetChanged.class::isInstance).hasSize(32);
        return events;
    }

    /** The events as their audit entry has them. Only those of regions may have lost some of their cause. */
    private List<Event> fit(List<Event> events) {
        Sha256 digest = Blob.of(new byte[1]).digest();
        var whole = new Outcome.Accepted(events);
        List<Event> fitted = Stream.concat(Stream.of(whole), Registry.shorter(whole).stream())
                .filter(outcome -> ENTRIES.entry(town.asked().getLast(), new Applied(1, Town.NOON, Town.NOON), outcome,
                        () -> new AuditEntryCodec.Change(digest, digest, new EntryLinks(List.of(), List.of())))
                        .orElseThrow().length <= EntryBundle.MAX_ENTRY_BYTES)
                .map(outcome -> ((Outcome.Accepted) outcome).events()).findFirst().orElseThrow();
        assertThat(fitted).containsAll(events.stream()
                .filter(event -> !(event instanceof Event.RegionRolledBack || event instanceof Event.TargetChanged))
                .toList());
        return fitted;
    }

    @Test
    void a_rollback_fits_and_keeps_its_reason() {
        replaced();
        fits(new Command.RollbackModel(Town.DIGITS, Optional.of(Town.V2), Optional.empty(), List.of(), REASON));
        assertThat(town.stored(Town.V2).quarantine()).contains("rolled back: " + REASON + " (by olga)");
    }

    @Test
    void an_abort_fits_and_keeps_its_reason() {
        RolloutId id = replaced();
        fits(new Command.AbortRollout(id, REASON));
        assertThat(town.rollout(id).why()).isEqualTo("aborted by olga: " + REASON);
    }

    @Test
    void a_rejection_fits_and_keeps_its_comment() {
        agreed(1);
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), "better"));
        fit(town.doesAt(Town.APPROVER, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.REJECT, REASON)));
        assertThat(town.rollout(id).why()).isEqualTo("rejected by anna: " + REASON);
    }

    @Test
    void a_stop_fits_and_keeps_its_reason() {
        RolloutId id = everywhere();
        assertThat(fits(new Command.StopServing(Town.DIGITS, List.of(), REASON)))
                .contains(new Event.ServingStopped(Town.DIGITS, town.rollout(id).scope(), new Cause.Text(REASON)));
    }

    @Test
    void late_harm_that_takes_a_later_rollout_back_fits_and_keeps_its_figures() {
        List<Region> regions = agreed(0);
        RolloutId first = town.rollout(Town.V2, Town.AP);
        town.promote(first, Town.AP);
        RolloutId later = town.rollout(Town.V2);
        regions.forEach(region -> town.advance(later, region));
        String basis = "x".repeat(1000);
        fit(town.does(Town.agent(Town.AP),
                new Command.OpenRollbackVote(new RollbackVoteId(town.ulid()), first, Town.AP, Papers.evidence(99, 4.7),
                        basis, Blob.of(new byte[1]), new JournalRef("journal-1", 1), Town.signed(Town.AP))));
        assertThat(town.rollout(later).state()).isEqualTo(Rollout.State.ROLLING_BACK);
        assertThat(town.stored(Town.V2).quarantine().orElseThrow()).endsWith(basis);
    }

    @Test
    void each_of_few_regions_has_the_whole_reason() {
        RolloutId id = town.rollout(Town.V1);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "x".repeat(1000)));
        assertThat(town.part(id, Town.AP).why()).endsWith("x".repeat(1000));
    }

    @Test
    void the_deadline_for_confirmations_fits_and_takes_the_late_regions_back() {
        List<Region> regions = agreed(0);
        RolloutId id = town.rollout(Town.V2);
        regions.forEach(region -> town.advance(id, region));
        for (int step = 0; step < 2; step++) {
            town.passes(2_000);
            for (Region region : regions) {
                town.passed(id, region, true);
                town.advance(id, region);
            }
        }
        town.confirm(Town.AP);
        town.passes(GlobalPolicy.REGION_LOST_AFTER);
        fit(town.last());
        assertThat(town.last()).filteredOn(Event.TargetChanged.class::isInstance).hasSize(31);
        assertThat(town.rollout(id).why()).endsWith(Town.US.value());
    }

    @Test
    void a_pause_with_ever_more_causes_fits_and_keeps_the_first_and_the_last() {
        List<Region> regions = agreed(0);
        RolloutId id = town.rollout(Town.V2);
        regions.forEach(region -> town.advance(id, region));
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "the first"));
        for (Region region : regions.subList(0, 31)) {
            var back = new ServingTarget.Actual(town.target(region).index(), Optional.of(Town.V1), Optional.empty(), 0,
                    Town.NOON);
            fit(town.does(Town.agent(region),
                    new Command.ReportActual(Town.DIGITS, region, back, REASON, Town.signed(region))));
            assertThat(town.rollout(id).why()).startsWith(region + " rolled back by itself: " + REASON)
                    .endsWith("the first (by olga)");
            assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(town.rollout(id).why())).isTrue();
        }
    }
}
