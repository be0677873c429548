package io.althing.cli.rollout;

import io.althing.answer.RegionStatus;
import io.althing.answer.RolloutStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Views;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.UserError;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.time.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What a command reads after it has changed a rollout. The change stands, so a failed read is no error. */
final class RolloutWarnings {
    private static final Duration FIRST_STEPS = Duration.ofSeconds(3);
    private static final Duration QUESTIONS = Duration.ofSeconds(2);
    private static final Duration BETWEEN_READS = Duration.ofMillis(300);

    private RolloutWarnings() {}

    static void ofIdleRegions(ClusterOptions cluster, ApiClient client) {
        try {
            client.need(ApiRequest.get("/v1/regions?models=").briefly()).items(RegionStatus.class).stream()
                    .filter(RegionStatus::idle)
                    .forEach(region -> cluster.progress("warning: " + region.region()
                            + " is absent or on hold, so the rollout leaves it out"));
        } catch (UserError unanswered) {
            // the rollout is requested, and its output names its regions
        }
    }

    /** A frozen rollout is "running", too. The wait of a failing monitoring names its freeze. */
    static void ofWaits(ClusterOptions cluster, ApiClient client, Rollout rollout) {
        if (!goesOn(rollout)) {
            return;
        }
        try {
            RolloutStatus now = shown(client, rollout.id());
            ofHalt(cluster, rollout, Optional.of(now));
            now.waits().values().stream()
                    .filter(wait -> Set.of("frozen", "window", "failing", "too-many-rollouts")
                            .contains(wait.rule()))
                    .map(wait -> "warning: " + Views.oneLine(wait.detail()))
                    .distinct().forEach(cluster::progress);
        } catch (UserError unanswered) {
            cluster.progress(unread("what the rollout waits for", rollout.id()));
        }
    }

    /** Warns if the rollout stands still or has failed somewhere, and says whether that is news. */
    static void ofHalt(ClusterOptions cluster, Rollout before, Optional<RolloutStatus> shown) {
        List<Region> left = shown.map(now -> now.regionsIn(Phase.ROLLED_BACK)).orElse(List.of());
        String news = switch (shown.map(RolloutStatus::state).orElse(before.state())) {
            case PAUSED -> before.state() != State.PAUSED
                    ? "has just been paused for a new reason; read that before you answer"
                    : "stays paused; for the reason and how to go on";
            case ROLLING_BACK, ROLLED_BACK, RECOVERED, ESCALATED, ABORTED ->
                "has failed or was aborted; for the reason";
            case AWAITING_APPROVAL, RUNNING, MONITORING, SUCCEEDED, SUCCEEDED_PARTLY ->
                left.isEmpty() ? "" : "has ended without success in " + Views.join(left) + "; for the reason";
        };
        if (!news.isEmpty()) {
            cluster.progress("warning: the rollout of " + before.model() + " " + before.version() + " " + news
                    + ": althing rollout show " + before.id());
        }
    }

    /** Empty if the rollout cannot be read; a change at a named revision does not need it. */
    static Optional<RolloutStatus> shownIfReadable(ApiClient client, RolloutId rollout) {
        try {
            return Optional.of(shown(client, rollout));
        } catch (UserError _) {
            return Optional.empty();
        }
    }

    private static RolloutStatus shown(ApiClient client, RolloutId rollout) {
        return client.need(ApiRequest.get("/v1/rollouts/" + rollout).briefly()).as(RolloutStatus.class);
    }

    /** @param shown the rollout as it was before the change, after which such a region may be promoted at once */
    static void ofWaiver(ClusterOptions cluster, RolloutStatus shown) {
        shown.waived()
                .ifPresent(regions -> cluster
                        .progress("warning: " + Views.join(regions) + " may already go on without evidence for "
                                + shown.rollout().model() + " " + shown.rollout().version()
                                + ", by an earlier --without-evidence or by policy; to take the version back: "
                                + wayBack(shown.rollout())));
    }

    /** A rollout that has just been let go may end before the reader can abort it. */
    static String wayBack(Rollout rollout) {
        return "althing rollout abort " + rollout.id()
                + " --reason TEXT (if the rollout has ended by then, that names the command to use)";
    }

    /** Waits a moment until these rollouts have taken the first steps that are due. Only then does one that finds no room say so. */
    static void awaitFirstSteps(ApiClient client, List<Rollout> rollouts) throws InterruptedException {
        awaitWhile(client, rollouts, FIRST_STEPS, RolloutWarnings::beginsNow);
    }

    /** Waits a moment for a region whose time to measure ran out while it could not ask. Its question pauses the rollout. */
    static void awaitQuestions(ApiClient client, List<Rollout> rollouts) throws InterruptedException {
        awaitWhile(client, rollouts, QUESTIONS, RolloutWarnings::measures);
    }

    private static void awaitWhile(ApiClient client, List<Rollout> rollouts, Duration time,
            Predicate<RolloutStatus> unsettled)
            throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        for (Rollout rollout : rollouts) {
            Duration left = Duration.ofNanos(end - System.nanoTime());
            if (left.isPositive()) {
                Poll.every(BETWEEN_READS).atMost(left)
                        .until(() -> shownIfReadable(client, rollout.id()).filter(unsettled).isEmpty());
            }
        }
    }

    private static boolean measures(RolloutStatus shown) {
        return goesOn(shown.rollout()) && shown.parts().stream().anyMatch(RegionRollout::compares);
    }

    private static boolean goesOn(Rollout rollout) {
        return rollout.state() == State.RUNNING || rollout.state() == State.MONITORING;
    }

    private static boolean beginsNow(RolloutStatus shown) {
        return !shown.waits().keySet().containsAll(shown.regionsIn(Phase.WAITING));
    }

    static String unread(String what, RolloutId rollout) {
        return "warning: it could not be read " + what + "; to see that: althing rollout show " + rollout;
    }

    static void ofLaterFreezes(ClusterOptions cluster, ApiClient client, Rollout rollout) {
        try {
            List<Freeze> all = client.need(ApiRequest.get(FreezeCommand.PATH).briefly()).items(Freeze.class);
            var freezes = ModelFreezes.of(client, rollout.model());
            all.stream().filter(freeze -> freezes.holds(freeze, rollout.scope()))
                    .forEach(freeze -> cluster
                            .progress("warning: an approval does not override " + FreezeCommand.line(freeze)));
        } catch (UserError unanswered) {
            // the approval names the freeze, too
        }
    }

    static boolean knownToHaveFailed(ClusterOptions cluster, ApiClient client, Rollout rollout) {
        try {
            return RolloutResult.failed(client, rollout);
        } catch (UserError unanswered) {
            cluster.progress(unread("whether a region has rolled it back", rollout.id()));
            return false;
        }
    }
}
