package io.althing.registry;

import static java.util.Map.entry;

import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** How a sentence tells its reader to act: by a command, or on the console's pages by a button. */
public final class HowTo {
    private static final ScopedValue<Boolean> BUTTONS = ScopedValue.newInstance();
    private static final String REASON = " --reason TEXT";
    private static final String OF_MODEL = " on the model's page";
    private static final String ABORT = "press \"Abort\" on that rollout's page";
    private static final String LIFT_FREEZE = "to end that: press \"Lift the freeze\" on the overview";

    /** The wordings of refusals for the console. Advice for which it has no button keeps its command. */
    private static final Map<Refusal, String> ON_PAGES = Map.ofEntries(
            entry(RollbackRefusal.STOP_COMMAND, "press \"Stop serving{1}\"" + OF_MODEL),
            entry(RollbackRefusal.ROLLBACK_COMMAND, "press \"Roll back\" for {1}{2}" + OF_MODEL),
            entry(RollbackRefusal.REGIONS_OPTION, " in {0}"),
            entry(RollbackRefusal.QUARANTINE_IT,
                    "{0}. To quarantine it: press the button beside it" + OF_MODEL + "{2}"),
            entry(RollbackRefusal.NAME_ANOTHER, ". If another version does harm, press \"Roll back\" beside it"),
            entry(RollbackRefusal.SERVED_WELL,
                    ". {0} has served well in {1}; to serve it: press \"Roll out\" beside it"),
            entry(RollbackRefusal.NO_SUCH_ALARM, "{0} has no such alarm any more"),
            entry(RollbackRefusal.POINTER_TO_QUARANTINED, "{0} {1} is quarantined ({2}), so no alias or stage may lead"
                    + " to it. If it is good after all: press \"Lift quarantine\""),
            entry(AccessRefusal.TAKE_BACK_IN_OWN,
                    ". To take the version back in your regions: press \"Roll back\" beside {1}" + OF_MODEL),
            entry(AccessRefusal.FREEZE_WITHIN_LIMITS,
                    "; they can begin and lift only a freeze whose models and regions are within that"),
            entry(CatalogRefusal.ROLLOUT_UNFINISHED, "rollout {0} has not ended"),
            entry(CatalogRefusal.MODEL_SERVED, "it is served in {0}; first press \"Stop serving\"" + OF_MODEL),
            entry(CatalogRefusal.MODEL_FROZEN, "{0} cannot be {1} while a freeze names it; " + LIFT_FREEZE),
            entry(CatalogRefusal.MAIN_MODEL_NOT_SERVED,
                    "{0} does not serve {1}, so the segment has no users there; roll {1} out first, or tick other regions"),
            entry(RolloutRefusal.END_IT_FIRST, "{0}. End this rollout first: " + ABORT),
            entry(RolloutRefusal.START_COMMAND, "press \"Roll out\" beside {0} {1}, and tick {2}"),
            entry(RolloutRefusal.BEGIN_ELSEWHERE, ". To begin elsewhere, tick only {0}"),
            entry(RolloutRefusal.AWAIT_COMPONENT, ". First wait for the end of its rollout {0}{1}"),
            entry(RolloutRefusal.NO_SUCH_FREEZE, "there is no freeze '{0}', or it has ended"),
            entry(RolloutRefusal.NO_NAME_BEGINS_SO, "no name begins so"),
            entry(RolloutRefusal.ENDS_FROZEN_MONITORING, "this rollout would end the monitoring of {0}, but {1}. If {0}"
                    + " should not become the stable version, first press \"Switch back\" on its rollout's page"),
            entry(RolloutRefusal.VERSION_QUARANTINED, "version '{0}' is quarantined ({1}). To bring it to users all the"
                    + " same, tick \"Despite its quarantine\" and give a reason"),
            entry(RolloutRefusal.TOO_MANY_ROLLOUTS, "{0} in flight and global.yaml allows {1}{2}; wait for one of those"
                    + " on the overview, or raise maxConcurrentRollouts{3}{4}"),
            entry(RolloutRefusal.FROZEN_ONES_COUNT,
                    ". Frozen ones count, except for {0} that have taken no step; to make"
                            + " room, press \"Abort\" on one. If regions have promoted it and should keep it, take the others out"
                            + " instead, and resume it if it is paused"),
            entry(RolloutRefusal.KEEP_BY_RESUME, "; to keep it there: press \"Resume\" on the rollout's page"),
            entry(RolloutRefusal.THEN_RESUME, ", then \"Resume\" on the rollout's page"),
            entry(RolloutRefusal.STILL_MONITORED,
                    "{0}'s policy requires that {1} has monitored {2} first; wait until it has, since this rollout would end that"),
            entry(RolloutRefusal.NOTHING_TO_COMPARE, "no region of rollout {0} serves {1} any more, so nothing can be"
                    + " compared with {2}. To request it again, first " + ABORT),
            entry(RolloutRefusal.FORMER_IN_VOTE,
                    "the regions vote on a rollback of {0}; wait for the result, or end its rollout: " + ABORT),
            entry(RolloutRefusal.IN_FLIGHT,
                    "rollout {0} of model '{1}' has not ended; wait, or end it: " + ABORT + "{2}"),
            entry(RolloutRefusal.PROMOTE_INSTEAD, "rollout {0} brings {1} already. To give it to all users at once:"
                    + " press \"Promote in full\" on its page"),
            entry(RolloutRefusal.ONCE_MONITORED, ", or will be when its monitoring ends"),
            entry(RolloutRefusal.NO_STEPS_BEFORE_APPROVAL, "rollout {0} has no steps to take before it is approved"),
            entry(RolloutRefusal.WAIT_FOR_EACH_OTHER, "{0}'s policy requires {1}, which waits for it by the global"
                    + " policy's waves. Change one of the two, or begin there: tick only {1}"),
            entry(RolloutRefusal.FIX_OTHERS_FIRST, "To fix the other regions first, tick only {0}. "),
            entry(RolloutRefusal.LEAVE_AT_ONCE,
                    "{0}To leave a bad version at once: press \"Emergency rollback\"" + OF_MODEL),
            entry(RolloutRefusal.URGENT_ALREADY, ", and is urgent already"),
            entry(RolloutRefusal.REQUEST_AS_URGENT,
                    ". So that one approval suffices, abort it, press \"Roll out\" again and tick \"Urgent\""));

    private HowTo() {}

    /** The sentence of a {@link Refusal}, with these facts. */
    static String refusal(String kind, List<String> facts) {
        return Refusal.sentence(kind, facts, BUTTONS.isBound() ? ON_PAGES : Map.of());
    }

    /** Sentences that this thread makes meanwhile name buttons. */
    public static <T> T withButtons(Supplier<T> page) {
        return ScopedValue.where(BUTTONS, true).call(page::get);
    }

    public static String approve(RolloutId rollout) {
        return either("rollout approve " + rollout, "Approve", "");
    }

    public static String resume(RolloutId rollout) {
        return either("rollout resume " + rollout, "Resume", "");
    }

    public static String resumeWithoutEvidence(RolloutId rollout) {
        return either("rollout resume " + rollout + " --without-evidence" + REASON, "Resume without evidence", "");
    }

    /** The same, after {@link #resume}. */
    static String withoutEvidence() {
        return BUTTONS.isBound() ? "\"Resume without evidence\"" : "add --without-evidence";
    }

    static String endPauses(RolloutId rollout) {
        return either("rollout promote " + rollout, "End pauses", "");
    }

    static String passWindows(RolloutId rollout) {
        return either("rollout promote " + rollout + REASON, "Go on outside the windows", "");
    }

    public static String abort(RolloutId rollout) {
        return either("rollout abort " + rollout, "Abort", "");
    }

    /** Aborts a rollout in its monitoring. */
    static String switchBack(RolloutId rollout) {
        return either("rollout abort " + rollout, "Switch back", "");
    }

    /** The console lifts a freeze only for all its models. */
    static String unfreeze(FreezeId freeze, ModelName model) {
        return BUTTONS.isBound()
                ? LIFT_FREEZE
                : "to lift that for this model: althing unfreeze " + freeze + " --models " + model;
    }

    public static String start(ModelName model, VersionId version, List<Region> regions) {
        return either("rollout start " + model + " " + version + option(regions), "Roll out",
                " beside " + version + OF_MODEL);
    }

    /** @param regions empty for all */
    static String rollback(ModelName model, VersionId version, List<Region> regions) {
        return either("rollback " + model + " " + version + option(regions) + REASON,
                regions.isEmpty() ? "Roll back" : "Roll back " + version + in(regions),
                (regions.isEmpty() ? " beside " + version : "") + OF_MODEL);
    }

    static String takeOut(Wait.At at) {
        return either("rollback " + at.model() + " " + at.version() + option(List.of(at.region())) + REASON,
                "Take " + at.region() + " out", " on the rollout's page");
    }

    /** @param regions empty for all */
    static String stop(ModelName model, List<Region> regions) {
        return either("model stop " + model + option(regions) + REASON, "Stop serving" + in(regions), OF_MODEL);
    }

    public static String accept(Alarm alarm) {
        return either("alarm accept " + alarm.model() + REASON, "Accept as normal", "");
    }

    private static String either(String command, String button, String where) {
        return BUTTONS.isBound() ? "press \"" + button + "\"" + where : "althing " + command;
    }

    private static String in(List<Region> regions) {
        return regions.isEmpty() ? "" : " in " + Sentences.names(regions);
    }

    private static String option(List<Region> regions) {
        return regions.isEmpty()
                ? ""
                : regions.stream().map(Region::value).collect(Collectors.joining(",", " --regions ", ""));
    }
}
