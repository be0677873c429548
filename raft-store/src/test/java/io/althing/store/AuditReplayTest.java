package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.EntryBundle;
import io.althing.audit.json.CanonicalJson;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.Codecs;
import io.althing.registry.AlarmStoryTest;
import io.althing.registry.LineageStoryTest;
import io.althing.registry.Papers;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.UrgentStoryTest;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.Proposal;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Actor;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.Blob;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.store.kv.ContentDigest;
import io.althing.store.kv.MemoryKeyValue;
import io.althing.store.state.DecodedRows;
import io.althing.store.state.StoredState;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AuditReplayTest {
    private static final Codecs CODECS = Codecs.create();

    /** A replica that applied what a town was asked. */
    private record Replica(MemoryKeyValue values, StoredAudit audit) {
        static Replica of(Town town) {
            var values = new MemoryKeyValue();
            var registry = new Registry((key, statement, signature) -> signature.value().equals("signed " + key));
            var applier = new Applier(values, registry, CODECS);
            long index = 0;
            Instant now = Instant.parse("2026-01-01T00:00:00Z");
            for (Proposal proposal : town.asked()) {
                index++;
                now = now.plusMillis(index % 3 == 0 ? -50 : 700);
                applier.apply(List.of(new LogRecord(index, now, CODECS.proposals().encode(proposal))));
            }
            return new Replica(values, new StoredAudit(() -> applier));
        }

        List<byte[]> entries() {
            return audit.entries(0, Integer.MAX_VALUE);
        }

        Function<Sha256, Optional<Blob>> blobs() {
            RegistryState state = new StoredState(values, new DecodedRows(CODECS.states()));
            return digest -> state.get(Table.BLOBS, digest.value());
        }
    }

    private static Town aGoodVersion() {
        Town town = Town.serving();
        Sha256 token = Sha256.of("a secret");
        town.does(Town.ADMIN, new Command.IssueToken(token, "ada", Actor.Kind.PERSON, List.of(Actor.Role.OPERATOR),
                Optional.of(new Actor.Limits(List.of("fraud-*"), List.of(Town.EU))), Optional.of(4_102_444_800_000L)));
        town.does(Town.ADMIN, new Command.RevokeToken(token));
        town.does(Town.node(Town.AP), new Command.NoteDelivery("chat", 7));
        town.does(Town.ADMIN, new Command.SetRegionKeys(Town.AP, List.of("a newer key", "key of ap-south")));
        town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "team", "vision"));
        town.does(Town.OPERATOR, new Command.SetTag(Town.DIGITS, "team", "sight"));
        town.does(Town.OPERATOR, new Command.DeleteTag(Town.DIGITS, "team"));
        var champion = new AliasName("champion");
        town.doesAt(Town.OPERATOR, 0, new Command.MoveAlias(Town.DIGITS, champion, Town.V1));
        long moved = town.state().get(Table.ALIASES, Table.key(Town.DIGITS, champion)).orElseThrow().revision();
        town.doesAt(Town.OPERATOR, moved, new Command.DeleteAlias(Town.DIGITS, champion));
        RolloutId id = town.rollout(Town.V2);
        town.does(Town.OPERATOR, new Command.PauseRollout(id, "lunch"));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, "back"));
        town.advance(id, Town.AP);
        town.confirm(Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(id, "changed our mind"));
        town.confirmAll();
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-ap-2"), Town.AP, "127.0.0.1:9",
                Command.MembershipChange.LEARNER_ADDED, "more room"));
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-ap-2"), Town.AP, "127.0.0.1:9",
                Command.MembershipChange.REMOVED, "less room"));
        return town;
    }

    private static Town aBadVersion() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V3);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        town.confirmAll();
        town.passes(2_000);
        town.passed(id, Town.US, false);
        var rollbackVote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, id, Town.AP));
        town.does(Town.agent(Town.US), Papers.vote(rollbackVote, Town.US, Vote.Choice.ABSTAIN, Papers.evidence(3, 0)));
        town.does(Town.agent(Town.EU), Papers.vote(rollbackVote, Town.EU, Vote.Choice.ROLLBACK, Papers.evidence(1, 0)));
        town.confirmAll();
        town.does(Town.agent(Town.AP),
                new Command.ReportRecovery(id, Town.AP, true, "accuracy is back", Town.signed(Town.AP)));
        town.does(Town.agent(Town.US), new Command.ReportRecovery(id, Town.US, false, "not yet", Town.signed(Town.US)));
        return town;
    }

    private static Town anUndecidedRollbackVoteAndTheRedButton() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V3);
        town.advance(id, Town.AP);
        town.advance(id, Town.US);
        var rollbackVote = new RollbackVoteId(town.ulid());
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, rollbackVote, id, Town.AP));
        town.passes(30_000);
        town.does(Town.OPERATOR,
                new Command.RollbackModel(Town.DIGITS, Optional.empty(), Optional.empty(), List.of(), "it smells"));
        town.confirmAll();
        return town;
    }

    private static Town aVersionThatCannotBeLoadedAndOneThatFailedAndServesAgain() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V3, Town.AP);
        town.advance(id, Town.AP);
        town.cannotServe(Town.AP, Town.V3, "the file is no ONNX model");
        town.confirmAll();
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.empty()));
        town.confirmAll();
        town.live(Town.V2);
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "retired"));
        town.confirmAll();
        return town;
    }

    private static Town policiesRefusedAndPausesPassed() {
        Town town = Town.withModel();
        RegionPolicy reckless = Papers.regionPolicy(Town.AP, RegionPolicy.Strategy.ALL_AT_ONCE);
        town.does(Town.ADMIN, Papers.global());
        town.does(Town.agent(Town.AP), Papers.policy(reckless));
        town.does(Town.agent(Town.EU), Papers.policy(Town.EU));
        town.does(Town.agent(Town.US), Papers.policy(Town.US));
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        town.does(Town.agent(Town.EU), new Command.VoteOnCandidate(1, 1, Town.EU, false,
                PolicyRules.objections(Papers.regionPolicy(Town.EU), reckless), Town.signed(Town.EU)));
        town.proposes(waitingForPeople());
        town.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Town.REGIONS.forEach(r -> town.does(Town.agent(r), Papers.accept(r, 1, 2)));
        RolloutId first = town.rollout(Town.V1);
        Town.REGIONS.forEach(r -> town.advance(first, r));
        town.confirmAll();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.passes(2_000);
        town.passed(id, Town.AP, true);
        assertThat(StepGates.next(town.state(), id, Town.AP, town.agreed())).isPresent();
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, "checks well"));
        town.advance(id, Town.AP);
        return town;
    }

    private static Town aClosedWindowAndAnAnalysisWithoutResult() {
        Town town = Town.serving();
        RegionPolicy ap = Papers.regionPolicy(Town.AP);
        var midnight = new Window(Window.Kind.DENY, "0 0 * * *", 3_600_000, "UTC", "", List.of());
        town.agrees(ap.with(new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER, List.of(),
                Optional.empty(), List.of(midnight))));
        RolloutId id = town.rollout(Town.V2);
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, "it is urgent"));
        town.advance(id, Town.AP);
        town.does(Town.agent(Town.AP), new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE,
                "undecided after an hour", Town.signed(Town.AP)));
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.does(Town.OPERATOR, new Command.LiftQuarantine(Town.DIGITS, Town.V2, "it was the network"));
        town.agrees(ap.with(new RegionPolicy.Retention(1, 0)));
        town.at(Town.NOON);
        town.does(Town.node(Town.AP), new Command.ForgetArtifacts(Town.DIGITS, Town.V2, Town.AP));
        return town;
    }

    private static RegionPolicy waitingForPeople() {
        RegionPolicy p = Papers.regionPolicy(Town.AP);
        return new RegionPolicy(Town.AP, p.owner(), p.strategy(),
                List.of(new RegionPolicy.Step.SetWeight(1_000), new RegionPolicy.Step.Pause(Optional.empty()),
                        new RegionPolicy.Step.SetWeight(10_000)),
                p.analysis(), p.gates(), p.rollback(), p.partition(), p.accepts());
    }

    /** Stories in which every command is accepted at least once. */
    static List<Town> stories() {
        return List.of(UrgentStoryTest.told(), aGoodVersion(), aBadVersion(), anUndecidedRollbackVoteAndTheRedButton(),
                policiesRefusedAndPausesPassed(), aVersionThatCannotBeLoadedAndOneThatFailedAndServesAgain(),
                aClosedWindowAndAnAnalysisWithoutResult(), regionsThatComeAndGo(), aRestore(),
                aFreezeAndTwoAnswers(), AlarmStoryTest.told(), LineageStoryTest.told(), CatalogStory.told(),
                SegmentStory.told());
    }

    private static Town aFreezeAndTwoAnswers() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        var freeze = new FreezeId(town.ulid());
        town.does(Town.OPERATOR, new FreezeRollouts(freeze, Town.NOON, List.of(Town.AP), List.of(), "a sale"));
        town.does(Town.OPERATOR, new UnfreezeRollouts(freeze, List.of("digits"), "a fix"));
        town.does(Town.OPERATOR, new UnfreezeRollouts(freeze, List.of(), ""));
        town.does(Town.agent(Town.AP),
                new Command.ReportFinding(id, Town.AP, Finding.INCONCLUSIVE, "few users", Town.signed(Town.AP)));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(Town.OPERATOR, new Command.PauseRollout(id, ""));
        town.doesAt(Town.OPERATOR, town.rollout(id).revision(), new Command.ResumeWithoutEvidence(id, "we know"));
        return town;
    }

    private static Town aRestore() {
        Town town = Town.serving();
        town.does(Town.ADMIN, new Command.RenewTargets(Town.DIGITS, "restored"));
        return town;
    }

    private static Town regionsThatComeAndGo() {
        Town town = Town.serving(p -> p, g -> new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), 1,
                g.policyQuorum(), g.rollbackVote(), "", 10_000));
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.CallRollbackVote(id, "complaints"));
        town.passes(10_000);
        town.does(Town.agent(Town.US), new Command.SendHeartbeat(Town.US));
        town.does(Town.agent(Town.US), Papers.rollCall(Town.US, "a", 1));
        town.does(Town.OPERATOR, new Command.ForgetAgent(Town.US, "a"));
        town.does(Town.CONTROLLER, new Command.GiveUpRegion(Town.AP));
        town.does(Town.agent(Town.AP), Papers.alone(Town.AP, id, 1, true));
        town.does(Town.ADMIN, new Command.ReturnRegion(Town.AP, ""));
        town.does(Town.OPERATOR, new Command.ReleaseRegion(Town.AP, ""));
        town.does(Town.ADMIN, new Command.AddRegion(new Region("sa-east"), "key of sa-east", "more users"));
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.EU, "moving"));
        town.absent(Town.EU);
        town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("node-eu-west"), Town.EU, "127.0.0.1:11",
                Command.MembershipChange.REMOVED, ""));
        town.does(Town.ADMIN, new Command.RemoveRegion(Town.EU, "retired"));
        town.does(Town.node(Town.AP), new Command.ReportArtifactsLost(Town.DIGITS, Town.V2, Town.AP));
        return town;
    }

    @Test
    void entries_and_blobs_alone_give_the_audited_state_back() {
        for (Town town : stories()) {
            Replica replica = Replica.of(town);
            var replay = new AuditReplay(CODECS, replica.blobs());
            replica.entries().forEach(replay::take);
            assertThat(replay.contentDigest()).isEqualTo(ContentDigest.of(replica.values()));
            assertThat(replay.state().get(Table.MODELS, Town.DIGITS.value())).isPresent();
        }
    }

    @Test
    void the_stories_tell_of_every_kind_of_event() {
        Set<String> told = stories().stream().map(Replica::of).flatMap(replica -> replica.entries().stream())
                .flatMap(entry -> CODECS.entries().read(entry).events().stream())
                .map(event -> event.getClass().getSimpleName()).collect(Collectors.toSet());
        Set<String> all = Arrays.stream(Event.class.getPermittedSubclasses())
                .flatMap(type -> type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.<Class<?>>of(type))
                .filter(type -> !Event.HOUSEKEEPING.contains(type)).map(Class::getSimpleName)
                .collect(Collectors.toSet());
        assertThat(told).isEqualTo(all);
    }

    @Test
    void a_log_that_leaves_something_out_is_found_out_where_it_does() {
        Replica replica = Replica.of(aGoodVersion());
        List<byte[]> entries = new ArrayList<>(replica.entries());
        int tag = actions(entries).indexOf("set-tag");
        entries.remove(tag);
        var replay = new AuditReplay(CODECS, replica.blobs());
        entries.subList(0, tag).forEach(replay::take);
        assertThatThrownBy(() -> replay.take(entries.get(tag))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the rows before it");
    }

    @Test
    void an_entry_that_tells_it_otherwise_is_found_out() {
        Replica replica = Replica.of(aGoodVersion());
        List<byte[]> entries = replica.entries();
        int tag = actions(entries).indexOf("set-tag");
        var replay = new AuditReplay(CODECS, replica.blobs());
        entries.subList(0, tag).forEach(replay::take);
        byte[] forged = new String(entries.get(tag), StandardCharsets.UTF_8).replace("vision", "vizion")
                .getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> replay.take(forged)).hasMessageContaining("the rows after it");
    }

    @Test
    void a_missing_blob_is_named() {
        Replica replica = Replica.of(aGoodVersion());
        var replay = new AuditReplay(CODECS, digest -> Optional.empty());
        assertThatThrownBy(() -> replica.entries().forEach(replay::take)).hasMessageContaining("blob")
                .hasMessageContaining("missing");
    }

    @Test
    void a_rollback_names_the_entries_it_undoes_and_a_report_the_entry_it_is_the_outcome_of() {
        List<String> entries = texts(Replica.of(aBadVersion()));
        String advance = only(entries, "\"action\":\"advance-region\"", "\"region\":\"us-east\"",
                "\"weightBasisPoints\":1000}");
        String settled = only(entries, "\"action\":\"cast-vote\"", "\"rollback-vote-settled\"");
        assertThat(settled).contains("\"undoes\":[" + index(advance) + "]");
        String failedAnalysis = only(entries, "\"action\":\"open-rollback-vote\"");
        assertThat(failedAnalysis).contains("\"undoes\":[").contains("\"blobs\":[");
        String recovery = only(entries, "\"action\":\"report-recovery\"", "\"region\":\"ap-south\"");
        assertThat(recovery).contains("\"outcomeOf\":[" + index(failedAnalysis) + "]");
        assertThat(only(entries, "\"action\":\"report-actual\"", "\"region\":\"us-east\"",
                "\"weightBasisPoints\":1000}"))
                .contains("\"outcomeOf\":[" + index(advance) + "]");
        assertThat(settled).contains("\"rollout\":");
    }

    @Test
    void entries_are_canonical_have_no_fractions_and_fit() {
        for (Town town : stories()) {
            for (byte[] entry : Replica.of(town).entries()) {
                assertThat(CanonicalJson.write(CanonicalJson.parse(entry))).isEqualTo(entry);
                assertThat(entry.length).isLessThanOrEqualTo(EntryBundle.MAX_ENTRY_BYTES);
            }
        }
    }

    private static List<String> actions(List<byte[]> entries) {
        return entries.stream().map(CODECS.entries()::read).map(AuditEntryCodec.Entry::action).toList();
    }

    private static List<String> texts(Replica replica) {
        return replica.entries().stream().map(entry -> new String(entry, StandardCharsets.UTF_8)).toList();
    }

    private static String only(List<String> entries, String... parts) {
        List<String> found = entries.stream().filter(entry -> Arrays.stream(parts).allMatch(entry::contains)).toList();
        assertThat(found).as(String.join(" ", parts)).hasSize(1);
        return found.getFirst();
    }

    private static String index(String entry) {
        Matcher matcher = Pattern.compile("\"index\":(\\d+),\"node\"").matcher(entry);
        assertThat(matcher.find()).isTrue();
        return matcher.group(1);
    }
}
