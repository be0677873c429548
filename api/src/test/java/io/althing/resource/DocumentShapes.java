package io.althing.resource;

import io.althing.answer.ModelStatus;
import io.althing.answer.VersionStatus;
import io.althing.history.Happened;
import io.althing.history.Period;
import io.althing.history.Postmortem;
import io.althing.history.SuccessRate;
import io.althing.registry.Conflict;
import io.althing.registry.Freeze;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServedFeatures;
import io.althing.registry.ServingTarget;
import io.althing.registry.Vote;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.AcceptAlarms;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.resource.catalog.CatalogEdits;
import io.althing.resource.rollout.RolloutResource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The schemas that follow from the registry's records and commands. */
final class DocumentShapes {
    private static final Set<String> NONE = Set.of();

    private DocumentShapes() {}

    static SortedMap<String, JsonObject> all() {
        var records = new RecordSchemas();
        List.of(Model.class, Tag.class, ModelVersion.class, Alias.class, Period.class, Happened.class, Postmortem.class,
                SuccessRate.class, RegionView.class,
                RegionPolicyFile.class, GlobalPolicyFile.class, PolicySet.class, Rollout.class, RegionRollout.class,
                RollbackVote.class, Vote.class, ServingTarget.class, RegionRecord.class, ToldWaits.ToldWait.class,
                ActivePolicies.class, Conflict.class, Freeze.class, ServedFeatures.class)
                .forEach(records::add);
        var all = new TreeMap<String, JsonObject>();
        requests(records, all);
        JsonObject confirmed = records.object(ServingTarget.class, NONE, NONE);
        with(confirmed, "confirmed", new JsonObject().put("type", "boolean"));
        confirmed.getJsonObject("properties").put("bandit", new JsonObject().put("type", "boolean")).put("unmet",
                new JsonObject().put("type", "array").put("items", new JsonObject().put("type", "string")));
        all.put("ServingTargetStatus", confirmed);
        JsonObject region = records.object(RegionRecord.class, NONE, NONE);
        with(region, "serving", items("ServingTargetStatus"));
        with(region, "nodes", items("NodeStatus"));
        region.getJsonObject("properties").put("advice", new JsonObject().put("type", "string")).put("behind",
                items("Conflict"));
        region.getJsonObject("properties").put("moreQuiet", new JsonObject().put("type", "integer")).put("agents",
                new JsonObject().put("$ref", "#/components/schemas/RegionAgents"));
        all.put("RegionStatus", region);
        JsonObject ofModel = records.object(ModelStatus.class, Set.of("row"), NONE);
        JsonObject ofVersion = records.object(VersionStatus.class, Set.of("row"), NONE);
        all.putAll(records.found());
        all.computeIfPresent("Model", (name, row) -> beside(row, ofModel));
        all.computeIfPresent("ModelVersion", (name, row) -> beside(row, ofVersion));
        return all;
    }

    /** The added fields are not required: nodes of earlier builds lack them. */
    private static JsonObject beside(JsonObject row, JsonObject added) {
        row.getJsonObject("properties").mergeIn(added.getJsonObject("properties"));
        return row;
    }

    private static void requests(RecordSchemas records, SortedMap<String, JsonObject> all) {
        all.put("CreateModelRequest", records.object(Command.CreateModel.class, NONE, Set.of("description", "owner")));
        all.put("EditModelRequest", records.object(CatalogEdits.ModelEdit.class, NONE, NONE));
        all.put("EditVersionRequest", records.object(CatalogEdits.VersionEdit.class, NONE, NONE));
        all.put("RenameRequest", records.object(CatalogEdits.ModelRenaming.class, NONE, NONE));
        all.put("StageVersionRequest", records.object(CatalogEdits.Staging.class, NONE, NONE));
        all.put("PutTagRequest", records.object(Command.SetTag.class, Set.of("model", "key"), NONE));
        all.put("RegisterVersionRequest",
                records.object(Command.RegisterVersion.class, Set.of("model"),
                        Set.of("description", "ioSchema", "lineage")));
        all.get("RegisterVersionRequest").getJsonObject("properties").put("reference",
                new JsonObject().put("type", "string"));
        all.put("ConfirmArtifactsRequest",
                records.object(Command.ConfirmArtifacts.class, Set.of("model", "version"), NONE));
        all.put("CreateSegmentRequest", records.object(CatalogCommand.CreateSegment.class, Set.of("model"), NONE));
        all.put("MoveAliasRequest", records.object(Command.MoveAlias.class, Set.of("model", "alias"), NONE));
        all.put("RollbackModelRequest", records.object(Command.RollbackModel.class, Set.of("model"), NONE));
        all.put("StopServingRequest", records.object(Command.StopServing.class, Set.of("model"), NONE));
        all.put("ReportUnservableRequest", records.object(Command.ReportUnservable.class, Set.of("region"), NONE));
        all.put("ReportAlarmRequest", records.object(ReportAlarm.class, Set.of("region"), NONE));
        all.put("AcceptAlarmsRequest", records.object(AcceptAlarms.class, Set.of("model"), NONE));
        all.put("ReportActualRequest", records.object(Command.ReportActual.class, Set.of("region"), NONE));
        all.put("ProposeRegionPolicyRequest", records.object(Command.ProposeRegionPolicy.class, NONE, NONE));
        all.put("ProposeGlobalPolicyRequest", records.object(Command.ProposeGlobalPolicy.class, NONE, NONE));
        all.put("VoteOnCandidateRequest", records.object(Command.VoteOnCandidate.class, Set.of("policySet"), NONE));
        all.put("RequestRolloutRequest",
                records.object(Command.RequestRollout.class, NONE, Set.of("rollout", "reason")));
        all.put("ApproveRolloutRequest",
                records.object(Command.ApproveRollout.class, Set.of("rollout"), Set.of("meaning", "comment")));
        all.put("ReasonRequest", records.object(Command.PauseRollout.class, Set.of("rollout"), Set.of("reason")));
        all.put("ResumeRolloutRequest", records.object(RolloutResource.Resumption.class, Set.of("rollout"),
                Set.of("reason", "withoutEvidence")));
        all.put("FreezeRolloutsRequest", records.object(FreezeRollouts.class, Set.of("freeze"), NONE));
        all.put("ServeFeaturesRequest",
                records.object(CatalogCommand.ServeFeatures.class, Set.of("features"), Set.of()));
        all.put("WithdrawFeaturesRequest",
                records.object(CatalogCommand.WithdrawFeatures.class, Set.of("features"), Set.of("reason")));
        all.put("UnfreezeRolloutsRequest", records.object(UnfreezeRollouts.class, Set.of("freeze"), Set.of("reason")));
        all.put("ReportStepPassedRequest",
                records.object(Command.ReportStepPassed.class, Set.of("rollout", "region"), NONE));
        all.put("ReportFindingRequest",
                records.object(Command.ReportFinding.class, Set.of("rollout", "region"), NONE));
        all.put("LiftQuarantineRequest",
                records.object(Command.LiftQuarantine.class, Set.of("model", "version"), NONE));
        all.put("ReportRecoveryRequest",
                records.object(Command.ReportRecovery.class, Set.of("rollout", "region"), NONE));
        all.put("OpenRollbackVoteRequest", records.object(Command.OpenRollbackVote.class, NONE, NONE));
        all.put("CastVoteRequest", records.object(Command.CastVote.class, Set.of("rollbackVote"), NONE));
        all.put("ReportAgentRequest", records.object(Command.ReportAgent.class, Set.of("region"), NONE));
        all.put("ForgetAgentRequest", records.object(Command.ForgetAgent.class, Set.of("region"), NONE));
        all.put("AddRegionRequest", records.object(Command.AddRegion.class, NONE, Set.of("reason")));
        all.put("ReportLocalRollbackRequest",
                records.object(Command.ReportLocalRollback.class, Set.of("region"), NONE));
        all.put("AddLearnerRequest", records.object(Genesis.Member.class, NONE, NONE));
    }

    private static JsonObject items(String name) {
        return new JsonObject().put("type", "array").put("items",
                new JsonObject().put("$ref", "#/components/schemas/" + name));
    }

    private static void with(JsonObject schema, String name, JsonObject property) {
        schema.getJsonObject("properties").put(name, property);
        schema.put("required", schema.getJsonArray("required", new JsonArray()).add(name));
    }
}
