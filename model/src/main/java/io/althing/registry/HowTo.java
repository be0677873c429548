package io.althing.registry;

import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** How a sentence tells its reader to act: by a command, or on the console's pages by a button. */
public final class HowTo {
    private static final ScopedValue<Boolean> BUTTONS = ScopedValue.newInstance();
    private static final String REASON = " --reason TEXT";
    private static final String OF_MODEL = " on the model's page";

    private HowTo() {}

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
                ? "to end that: press \"Lift the freeze\" on the overview"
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
