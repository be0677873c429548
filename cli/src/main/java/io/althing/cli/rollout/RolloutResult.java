package io.althing.cli.rollout;

import io.althing.answer.RolloutStatus;
import io.althing.answer.TargetStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.RolloutShares;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.registry.CanaryShare;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.RolloutOutcome;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Whether a rollout has ended for whoever waits for it, and how. */
public final class RolloutResult {
    private RolloutResult() {}

    /** Whether a rollout has succeeded for whoever waits depends on the targets; for any other they only add to what is shown. */
    static RolloutShares served(ApiClient client, RolloutStatus whole) {
        return whole.result().outcome() == RolloutOutcome.Result.SUCCEEDED
                ? RolloutShares.read(client, whole.rollout())
                : RolloutShares.readIfTold(client, whole.rollout());
    }

    /** A rollout's record does not tell what was stopped, rolled back or rolled out after it. At least one region has to serve its version. */
    static int stillServed(RolloutShares served, RolloutStatus whole, Predicate<Region> excused,
            Consumer<String> progress) {
        ModelName model = whole.rollout().model();
        List<Region> regions = whole.regions().stream().sorted().toList();
        List<Region> left = regions.stream().filter(region -> !served.meantFor(region)).toList();
        List<Region> others = left.equals(regions)
                ? left
                : left.stream().filter(region -> served.servesAny(region) || !excused.test(region)).toList();
        if (others.isEmpty()) {
            left.forEach(region -> progress
                    .accept("warning: " + region + " was drained or removed, and serves nothing of " + model));
            return ExitCode.OK;
        }
        String where = " in " + Views.join(others);
        throw new UserError(ExitCode.REFUSED, "this rollout succeeded, but " + model + " "
                + whole.rollout().version()
                + served.returningBy(others).map(later -> " is not the stable version" + where
                        + "; a later rollout brings it back: althing rollout watch " + later)
                        .orElse(" is no longer served" + where + whereToLook(whole.rollout())));
    }

    /** The end of a sentence that says that the rollout's version has left a region. */
    static String whereToLook(Rollout rollout) {
        return "; `althing rollout postmortem " + rollout.id()
                + "` shows a rollback or stop, and `althing model history "
                + rollout.model() + "` what served since";
    }

    /** The regions that have yet to confirm the version of a rollout that has succeeded: the next one ends a monitoring without them. */
    static List<Region> behind(RolloutShares served, RolloutStatus whole) {
        return served.targets().stream()
                .filter(target -> whole.state() == State.SUCCEEDED && target.hasStable(whole.rollout().version())
                        && !target.confirmed() && servesAnother(target))
                .map(TargetStatus::region).filter(whole.regions()::contains).toList();
    }

    /** By the region's last report: as its stable version, or as a canary that it was told to drop. */
    private static boolean servesAnother(TargetStatus target) {
        return !target.reportedStable().equals(target.stable()) || target.target().actual()
                .filter(actual -> actual.weightBasisPoints() > 0
                        && !actual.canary().equals(target.canary().map(CanaryShare::version)))
                .isPresent();
    }

    /** Whether a listed rollout has gone wrong for good. While regions monitor, its state does not tell. */
    public static boolean failed(ApiClient client, Rollout rollout) {
        return rollout.state() == State.MONITORING
                ? Answers.get(client, "/v1/rollouts/" + rollout.id(), RolloutStatus.class).result()
                        .outcome() == RolloutOutcome.Result.FAILED
                : rollout.state().failed();
    }

    /** The regions on whose confirmation the result of a monitored rollout depends. */
    static List<Region> unconfirmed(RolloutStatus whole) {
        return whole.result().awaiting().filter(
                awaited -> whole.state() == State.MONITORING && awaited.kind() == RolloutOutcome.Kind.CONFIRMATION)
                .map(RolloutOutcome.Awaiting::regions).orElse(List.of());
    }

    /** The exit code, once there is nothing left to wait for. */
    public static Optional<Integer> ended(RolloutStatus whole) {
        return switch (whole.result().outcome()) {
            case PENDING -> Optional.empty();
            case SUCCEEDED -> Optional.of(ExitCode.OK);
            case FAILED -> Optional.of(ExitCode.REFUSED).filter(_ -> whole.result().awaiting().isEmpty());
        };
    }

    /** People have read the reason by now, unless the other regions monitor. Programs expect an error with each such code. */
    static int failure(ClusterOptions cluster, Rollout rollout) {
        boolean monitoring = rollout.state() == State.MONITORING;
        if (cluster.json() || monitoring) {
            throw new UserError(ExitCode.REFUSED, "the rollout has failed"
                    + (monitoring ? " in some regions, while the others keep the version" : "")
                    + ": althing rollout postmortem " + rollout.id());
        }
        return ExitCode.REFUSED;
    }
}
