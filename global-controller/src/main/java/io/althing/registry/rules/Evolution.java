package io.althing.registry.rules;

import io.althing.registry.Clock;
import io.althing.registry.Deadline;
import io.althing.registry.Excuse;
import io.althing.registry.FeatureLevel;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRecord;
import io.althing.registry.Table;
import io.althing.registry.Urgency;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.region.Applied;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.catalog.CatalogEvolution;
import io.althing.registry.rules.catalog.FeatureSets;
import io.althing.registry.rules.catalog.FileDecisions;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.rules.catalog.Subscriptions;
import io.althing.registry.rules.cluster.TokenDecisions;
import io.althing.registry.rules.core.Deadlines;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.policy.PolicyEvolution;
import io.althing.registry.rules.region.RegionEvolution;
import io.althing.registry.rules.rollback.Alarms;
import io.althing.registry.rules.rollback.LocalRollbacks;
import io.althing.registry.rules.rollback.ReportDeadlines;
import io.althing.registry.rules.rollback.StandingEvolution;
import io.althing.registry.rules.rollout.RolloutEvolution;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What each event changes. Decides nothing and never fails. */
final class Evolution {
    private Evolution() {}

    static void apply(Draft draft, Event event, Applied at) {
        Alarms.evolve(draft, event, at);
        switch (event) {
            case Event.OfAlarm _ -> {
            }
            case Event.ClusterFormed e -> formed(draft, e, at);
            case Event.MembershipChanged e -> membership(draft, e, at);
            case Event.FeatureLevelRaised e ->
                draft.put(Table.FEATURE_LEVEL, Table.ONLY, new FeatureLevel.Agreed(e.level(),
                        draft.get(Table.FEATURE_LEVEL, Table.ONLY).map(FeatureLevel.Agreed::index).orElse(at.index())));
            case Event.RegionKeysSet e ->
                draft.update(Table.REGIONS, e.region().value(), r -> r.withKeys(e.publicKeys(), at.index()));
            case Event.RegionAdded e -> draft.put(Table.REGIONS, e.region().value(), RegionRecord
                    .active(e.region(), List.of(e.publicKey()), at.index()).onHold(true, e.cause(), at.index()));
            case Event.RegionRemoved e -> {
                RegionEvolution.removed(draft, e.region(), at);
                FeatureSets.removed(draft, e.region());
            }
            case Event.AbsenceRequested e ->
                draft.update(Table.REGIONS, e.region().value(), r -> r.declared(e.declaration(), at.index()));
            case Event.RegionAbsent e -> RegionEvolution.absent(draft, e, at);
            case Event.RegionReturned e -> RegionEvolution.returned(draft, e, at);
            case Event.RegionHeld e ->
                draft.update(Table.REGIONS, e.region().value(), r -> r.onHold(false, e.cause(), at.index()));
            case Event.RegionReleased e -> draft.update(Table.REGIONS, e.region().value(),
                    r -> RegionRecord.active(r.region(), r.publicKeys(), at.index()));
            case Event.RegionExcused e -> draft.put(Table.EXCUSES, Table.key(e.rollout(), e.region()),
                    new Excuse(e.rollout(), e.region(), e.absent()));
            case Event.VoterExcused e -> draft.update(Table.ROLLBACK_VOTES, e.rollbackVote().value(),
                    vote -> vote.without(e.region(), at.index()));
            case Event.AgentsHeard e -> draft.put(Table.AGENTS, e.agents().region().value(), e.agents());
            case Event.OfNode e -> {
            }
            case Event.AgentsChanged e -> {
            }
            case Event.RegionHeard e -> RegionEvolution.heard(draft, e.region(), at);
            case Event.LocalRollbackReported e -> LocalRollbacks.reported(draft, e);
            case Event.TokenIssued e -> draft.put(Table.TOKENS, e.token().sha256().value(), e.token());
            case Event.TokenRevoked e -> TokenDecisions.revoked(draft, e, at);
            case Event.DeliveryNoted e -> Subscriptions.noted(draft, e);
            case Event.TimePassed e -> draft.put(Table.CLOCK, Table.ONLY, new Clock(at.time(), e.agreedMillis()));
            case Event.ModelCreated e -> {
                draft.put(Table.MODELS, e.model().value(),
                        new Model(e.model(), e.description(), e.owner(), at.time(), at.index()));
                CatalogEvolution.created(draft, e.model(), at.time());
            }
            case Event.ModelTitled e -> CatalogEvolution.titled(draft, e);
            case Event.ModelEdited e -> CatalogEvolution.edited(draft, e, at);
            case Event.ModelRenamed e -> CatalogEvolution.renamed(draft, e, at);
            case Event.ModelDeleted e -> CatalogEvolution.left(draft, e.model(), Optional.empty(), at);
            case Event.CatalogTidied _ -> draft.mover().step();
            case Event.OriginRecorded e -> CatalogEvolution.originRecorded(draft, e);
            case Event.VersionDescribed e -> CatalogEvolution.described(draft, e, at);
            case Event.VersionTagged e -> CatalogEvolution.tagged(draft, e, at);
            case Event.StageDeclared e -> CatalogEvolution.declared(draft, e, at);
            case Event.VersionRenamed e -> CatalogEvolution.renamed(draft, e, at);
            case Event.VersionDeleted e -> CatalogEvolution.deleted(draft, e, at);
            case Event.WebhookStored e -> Subscriptions.stored(draft, e, at);
            case Event.WebhookChanged e -> {
            }
            case Event.WebhookDeleted e -> Subscriptions.deleted(draft, e.id());
            case Event.Backdated e -> CatalogEvolution.backdated(draft, e);
            case Event.FeaturesServed e -> FeatureSets.declared(draft, e, at);
            case Event.FeaturesWithdrawn e -> FeatureSets.withdrawn(draft, e);
            case Event.FileStored e -> FileDecisions.stored(draft, e, at);
            case Event.FilesDeleted e -> FileDecisions.deleted(draft, e);
            case Event.TagSet e -> draft.put(Table.TAGS, Table.key(e.model(), e.key()),
                    new Tag(e.model(), e.key(), e.value(), at.index()));
            case Event.TagDeleted e -> draft.delete(Table.TAGS, Table.key(e.model(), e.key()));
            case Event.VersionRegistered e -> {
                var version = new ModelVersion(e.model(), e.version(), e.description(), e.artifacts(), e.ioSchema(),
                        e.lineage(), e.metrics(), List.of(), false, Optional.empty(), at.time(), at.index());
                draft.put(Table.VERSIONS, Table.key(e.model(), e.version()), version);
                CatalogEvolution.registered(draft, version, e.number());
            }
            case Event.ArtifactsVerified e -> version(draft, e.model(), e.version(),
                    v -> v.verified(plus(v.verifiedIn(), e.region()), v.ready(), at.index()));
            case Event.ArtifactsForgotten e -> version(draft, e.model(), e.version(),
                    v -> v.verified(v.verifiedIn().stream().filter(r -> !r.equals(e.region())).toList(), e.ready(),
                            at.index()));
            case Event.VersionReady e -> version(draft, e.model(), e.version(),
                    v -> v.verified(v.verifiedIn(), true, at.index()));
            case Event.VersionQuarantined e -> version(draft, e.model(), e.version(),
                    v -> v.quarantined(e.cause(), at.index()));
            case Event.VersionCleared e -> version(draft, e.model(), e.version(), v -> v.cleared(at.index()));
            case Event.SegmentCreated e -> Segments.created(draft, e, at);
            case Event.SegmentDeleted e -> draft.delete(Table.SEGMENTS, Table.key(e.model(), e.name()));
            case Event.AliasMoved e -> draft.put(Table.ALIASES, Table.key(e.model(), e.alias()),
                    new Alias(e.model(), e.alias(), e.version(), at.index()));
            case Event.AliasDeleted e -> draft.delete(Table.ALIASES, Table.key(e.model(), e.alias()));
            case Event.RegionPolicyProposed e -> PolicyEvolution.proposed(draft, e, at);
            case Event.GlobalPolicyProposed e -> PolicyEvolution.proposed(draft, e, at);
            case Event.PolicyLeftOut e -> PolicyEvolution.leftOut(draft, e, at);
            case Event.CandidateAssembled e -> PolicyEvolution.assembled(draft, e, at);
            case Event.CandidateVoted e -> PolicyEvolution.voted(draft, e, at);
            case Event.CandidateRejected e -> PolicyEvolution.rejected(draft, e, at);
            case Event.PolicySetActivated e -> activated(draft, e, at);
            case Event.RolloutRequested e -> RolloutEvolution.requested(draft, e, at);
            case Event.RolloutApproved e -> draft.update(Table.ROLLOUTS, e.rollout().value(),
                    r -> r.approvedBy(e.approval(), at.index()));
            case Event.UrgencyRequested e -> draft.update(Table.ROLLOUTS, e.rollout().value(),
                    r -> r.withUrgency(Optional.of(e.urgency()), at.index()));
            case Event.UrgencyApproved e -> draft.update(Table.ROLLOUTS, e.rollout().value(),
                    r -> r.withUrgency(r.urgency().map(asked -> asked.approvedBy(e.approval())), at.index()));
            case Event.UrgencySettled e -> draft.update(Table.ROLLOUTS, e.rollout().value(),
                    r -> r.withUrgency(r.urgency().filter(_ -> e.granted()).map(Urgency::grant), at.index()));
            case Event.RolloutMoved e -> RolloutEvolution.moved(draft, e, at);
            case Event.ReportsAwaited e -> {
                Deadlines.end(draft, Deadline.Kind.CONFIRMATION, e.rollout().value());
                Deadlines.begin(draft, Deadline.of(e.rollout(), e.deadline()));
            }
            case Event.RegionAdvanced e -> RolloutEvolution.advanced(draft, e, at);
            case Event.StepPassed e -> RolloutEvolution.part(draft, e.rollout(), e.region(),
                    e, at);
            case Event.FindingReported e -> RolloutEvolution.found(draft, e, at);
            case Event.AnalysisExtended e -> InconclusiveDecisions.extended(draft, e);
            case Event.EvidenceWaived e -> RolloutEvolution.waived(draft, e, at);
            case Event.RolloutsFrozen e -> Freezes.frozen(draft, e, at);
            case Event.RolloutsUnfrozen e -> Freezes.unfrozen(draft, e, at);
            case Event.WindowPassed e ->
                RolloutEvolution.step(draft, e.rollout(), e.region(), e, at);
            case Event.PauseLifted e -> RolloutEvolution.step(draft, e.rollout(), e.region(),
                    e, at);
            case Event.RegionRolledBack e -> RolloutEvolution.back(draft, e, at);
            case Event.RegionRecovery e -> {
                RolloutEvolution.part(draft, e.rollout(), e.region(), e, at);
                ReportDeadlines.heard(draft, e.rollout());
            }
            case Event.TargetChanged e -> {
                StandingEvolution.leaving(draft, e);
                RolloutEvolution.target(draft, e, at);
            }
            case Event.ActualReported e -> RolloutEvolution.actual(draft, e, at);
            case Event.RegionCannotServe e -> RolloutEvolution.unservable(draft, e, at);
            case Event.RollbackVoteOpened e -> RolloutEvolution.rollbackVote(draft, e, at);
            case Event.VoteCast e ->
                draft.put(Table.VOTES, Table.key(e.vote().rollbackVote(), e.vote().region()), e.vote());
            case Event.RollbackVoteSettled e -> RolloutEvolution.settled(draft, e, at);
            case Event.DeadlinePassed e -> {
                draft.delete(Table.DEADLINES, e.deadline().key());
                Deadlines.end(draft, e.deadline().kind(), e.deadline().id());
            }
            case Event.ModelRolledBack e -> {
                touched(draft, e.model(), at);
                RolloutEvolution.takenBack(draft, e, at);
            }
            case Event.ServingStopped e -> touched(draft, e.model(), at);
        }
        StandingEvolution.apply(draft, event, at);
    }

    /** Agents paced their heartbeats by the former limit of silence, so a shorter one counts from now. */
    private static void activated(Draft draft, Event.PolicySetActivated event, Applied at) {
        long former = Silence.limit(draft);
        PolicyEvolution.committed(draft, event, at);
        if (Silence.limit(draft) < former) {
            Presence.all(draft).forEach(region -> RegionEvolution.countsAnew(draft, region));
        }
    }

    private static void touched(Draft draft, ModelName model, Applied at) {
        draft.update(Table.MODELS, model.value(),
                m -> new Model(m.name(), m.description(), m.owner(), m.createdAt(), at.index()));
    }

    private static void formed(Draft draft, Event.ClusterFormed event, Applied at) {
        Genesis genesis = event.genesis();
        draft.put(Table.GENESIS, Table.ONLY, genesis);
        genesis.seeds().forEach(member -> draft.put(Table.MEMBERS, member.node().value(), member));
        genesis.regionKeys().forEach((region, key) -> draft.put(Table.REGIONS, region.value(),
                RegionRecord.active(region, List.of(key), at.index())));
        genesis.regionKeys().keySet().forEach(region -> RegionEvolution.heard(draft, region, at));
    }

    private static void membership(Draft draft, Event.MembershipChanged event, Applied at) {
        if (event.change() == Command.MembershipChange.REMOVED) {
            if (draft.all(Table.MEMBERS, "").stream()
                    .noneMatch(m -> m.region().equals(event.region()) && !m.node().equals(event.node()))) {
                RegionEvolution.holdsNothing(draft, event.region(), at);
            }
            draft.delete(Table.MEMBERS, event.node().value());
        } else {
            draft.put(Table.MEMBERS, event.node().value(),
                    new Genesis.Member(event.node(), event.region(), event.peer()));
        }
    }

    private static void version(Draft draft, ModelName model, VersionId version, UnaryOperator<ModelVersion> change) {
        draft.update(Table.VERSIONS, Table.key(model, version), change);
    }

    private static List<Region> plus(List<Region> regions, Region added) {
        return Stream.concat(regions.stream(), Stream.of(added)).sorted().distinct().toList();
    }
}
