package io.althing.agent.plan;

import io.althing.agent.journal.JournalAct;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.RouteTarget;
import java.util.List;

/** One thing for the agent to do. */
public sealed interface AgentAction {
    /** What it is about, for people; what has the same subject fails together. */
    default String subject() {
        return switch (this) {
            case Install install -> "loading version " + install.version() + " of model " + install.model();
            case Prepare prepare -> "loading the way back of model " + prepare.model();
            case Release release -> "letting go of version " + release.version() + " of model " + release.model();
            case ApplyTarget apply -> moving(apply.target().model());
            case ReadRouter read -> "reading the traffic of model " + read.model();
            case StartAnalysis start -> "judging rollout " + start.rollout() + " of model " + start.model();
            case StopAnalysis stop -> "forgetting rollout " + stop.rollout() + " of model " + stop.model();
            case LocalRollback back -> moving(back.model());
            case Acknowledge known -> "closing entry " + known.sequence() + " of the journal";
            case Fetch fetch -> "fetching " + fetch.digest();
            case WatchRecovery watch -> "watching users after rollout " + watch.rollout() + " of model "
                    + watch.model();
            case Rehearse rehearse -> "trying version " + rehearse.version() + " of model " + rehearse.model();
            case PlaceTesters place -> "placing testers of model " + place.model();
            case Tell tell -> TELLING + tell.lane();
        };
    }

    /** The subject of every change of a model's traffic: a later one finishes what an earlier one failed to do. */
    static String moving(ModelName model) {
        return "moving the traffic of model " + model;
    }

    /** Begins what people read of something to be told. */
    String TELLING = "telling the registry ";

    /** Bring a version here, load it and warm it. */
    record Install(ModelName model, VersionId version) implements AgentAction {}

    /**
     * Load the version that a rollback would return to. It is tried once, and a failure is no fault, since nobody is to get the version yet.
     *
     * @param id by which the attempt is remembered
     */
    record Prepare(String id, ModelName model, VersionId version) implements AgentAction {}

    /** Free a version that nothing names any more: memory, session and files. */
    record Release(ModelName model, VersionId version) implements AgentAction {}

    /** Make this the traffic. */
    record ApplyTarget(RouteTarget target) implements AgentAction {}

    /** Ask a router that is not the agent's own gateway what it serves. */
    record ReadRouter(ModelName model) implements AgentAction {
        /** One question at a time, so that a router that hangs holds up no rollback for long. */
        public static final String LANE = "router";
    }

    /**
     * Start judging a canary, or go on with its next step.
     *
     * @param lastCheck the highest check the registry knows of
     */
    record StartAnalysis(ModelName model, RolloutId rollout, RegionPolicy policy, int step, int weightBasisPoints,
            long lastCheck) implements AgentAction {}

    /** Forget an analysis: its rollout is over. */
    record StopAnalysis(ModelName model, RolloutId rollout) implements AgentAction {}

    /**
     * Go back without asking: write it down, then take the traffic back.
     *
     * @param rest the share the version keeps for now, in basis points
     */
    record LocalRollback(ModelName model, RolloutId rollout, VersionId version, JournalAct.Cause cause, String why,
            int rest)
            implements
                AgentAction {}

    /** Note that the registry knows of an act. */
    record Acknowledge(long sequence, String how) implements AgentAction {}

    /** Get a blob from the registry. */
    record Fetch(Sha256 digest) implements AgentAction {}

    /** Have a version answer recorded requests before it gets traffic. */
    record Rehearse(ModelName model, VersionId version, RolloutId rollout, RegionPolicy.Validation validation)
            implements
                AgentAction {}

    /** Give callers with certain headers the version they want. */
    record PlaceTesters(ModelName model, List<RegionPolicy.Tester> testers) implements AgentAction {
        public PlaceTesters {
            testers = List.copyOf(testers);
        }
    }

    /** Begin to watch what becomes of the users after going back. */
    record WatchRecovery(ModelName model, RolloutId rollout) implements AgentAction {}

    /**
     * Say something to the registry.
     *
     * @param requestId derived from what it is about and the revision acted upon
     * @param lane what must not be on the way twice
     * @param command without the region's signature
     * @param letter the journal entry this is about, 0 for none
     */
    record Tell(String requestId, String lane, Command command, long letter) implements AgentAction {}
}
