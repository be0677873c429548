package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds in the sentences that earlier releases stored what the rules and the console ask a {@link Cause} for. Only the {@link Conversion} uses it. */
final class StoredSentences {
    private static final Pattern BY_PERSON = Pattern.compile("by (?!.*: ).*|.* \\(by .*\\)", Pattern.DOTALL);
    private static final Pattern CUT_SHORT = Pattern.compile("rollout ([0-9A-Z]{26}) began before ");

    private StoredSentences() {}

    /** The converted cause of a region's part; empty if its sentence means nothing to anybody. */
    static Optional<Cause> of(Rollout rollout, RegionRollout part) {
        if (!(part.cause() instanceof Cause.Text(String text))) {
            return Optional.empty();
        }
        Region region = part.region();
        ModelName model = rollout.model();
        var meanings = new ArrayList<Cause>();
        if (text.equals("waiting")) {
            return Optional.of(new Cause.Waiting());
        } else if (text.startsWith("analysis failed:")) {
            meanings.add(new Cause.AnalysisFailed("", part.gradual()));
        } else if (text.startsWith("analysis failed in " + region + ",")) {
            meanings.add(new Cause.LateHarm(region, Cause.Lateness.ROLLOUT_HAD_ENDED, ""));
        } else if (text.startsWith(region + " cannot serve ")) {
            meanings.add(new Cause.CannotServe(region, model, rollout.version(), ""));
        }
        if (text.endsWith("; " + region + " serves nothing of " + model
                + " now, because it has served no other version that never failed")) {
            meanings.add(new Cause.ServesNothing(model, region));
        }
        return converted(text, meanings);
    }

    /** The same for a rollout. */
    static Optional<Cause> of(Rollout rollout) {
        if (!(rollout.cause() instanceof Cause.Text(String text))) {
            return Optional.empty();
        }
        var meanings = new ArrayList<Cause>();
        Matcher cutShort = CUT_SHORT.matcher(text);
        if (rollout.state() == Rollout.State.PAUSED) {
            if (BY_PERSON.matcher(text).matches() && !text.contains("; paused before: ")) {
                meanings.add(new Cause.ByPerson("", ""));
            } else if (text.contains("althing rollout ")) {
                meanings.add(new Cause.ResumeOrAbort(rollout.id(), List.of()));
            }
        } else if (rollout.state() == Rollout.State.ESCALATED) {
            if (text.startsWith("users did not recover")) {
                meanings.add(new Cause.NotRecovered(List.of()));
            } else if (cutShort.lookingAt()) {
                meanings.add(new Cause.RecoveryCutShort(new RolloutId(cutShort.group(1)), List.of()));
            }
        }
        return converted(text, meanings);
    }

    private static Optional<Cause> converted(String text, List<Cause> meanings) {
        return meanings.isEmpty() ? Optional.empty() : Optional.of(new Cause.Converted(text, List.copyOf(meanings)));
    }
}
