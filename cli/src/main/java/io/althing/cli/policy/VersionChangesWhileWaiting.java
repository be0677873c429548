package io.althing.cli.policy;

import io.althing.cli.rollout.FileRollout;
import io.althing.cli.rollout.RolloutResult;
import io.althing.client.ApiClient;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.ServingTarget;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What became of a file's version while the file waited for its rollout. */
final class VersionChangesWhileWaiting {
    private static final Set<State> UNDONE = Set.of(State.ABORTED, State.ROLLING_BACK, State.ROLLED_BACK,
            State.RECOVERED, State.ESCALATED);

    private final Instant came;
    private boolean retried;
    /** The setbacks that are older than the file. */
    private Optional<Set<Setback>> known = Optional.empty();
    /** The model's newest rollout when the file was first tried, if it ran or awaited approval then. */
    private Optional<RolloutId> advancing = Optional.empty();

    /** @param region that has gone back from the version; empty if the rollout itself failed */
    private record Setback(RolloutId rollout, boolean over, Optional<Region> region) {}

    VersionChangesWhileWaiting(Instant came) {
        this.came = came;
    }

    /** The file is tried once more. */
    VersionChangesWhileWaiting again() {
        retried = true;
        return this;
    }

    /** Why the file must start nothing any more. */
    Optional<String> objection(ApiClient client, FileRollout file) {
        VersionId version = file.asked().version();
        List<Rollout> all = file.rollouts(client).toList();
        List<Rollout> its = all.stream().filter(rollout -> rollout.version().equals(version)).toList();
        List<Setback> setbacks = Stream.concat(its.stream().flatMap(rollout -> setbacks(client, file, rollout, all)),
                its.stream().limit(1).flatMap(newest -> file.rolledBackSince(client, came).stream()
                        .map(region -> new Setback(newest.id(), true, Optional.of(region)))))
                .toList();
        if (known.isEmpty()) {
            advancing = all.stream().findFirst().filter(rollout -> rollout.state().active()).map(Rollout::id);
        }
        // if the cluster could not be asked when the file came, the newest rollout may have failed since
        boolean unsure = retried && known.isEmpty();
        Set<Setback> before = known.orElseGet(() -> setbacks.stream().filter(Setback::over)
                .filter(setback -> !unsure || !setback.rollout().equals(its.getFirst().id()))
                .collect(Collectors.toSet()));
        known = Optional.of(before);
        return setbacks.stream().filter(setback -> !before.contains(setback)).findFirst()
                .map(setback -> "rollout " + setback.rollout() + " of " + version
                        + setback.region().map(region -> " was rolled back in " + region).orElse(" was stopped")
                        + (unsure ? ", perhaps" : "") + " while this file waited")
                .or(() -> its.stream()
                        .filter(rollout -> !all.getFirst().version().equals(version) && serves(rollout, file))
                        .findFirst().map(rollout -> version + " had rollout " + rollout.id()
                                + " while this file waited, and another version has followed"))
                .map(why -> "starts nothing, since " + why + "; to start another: " + file.command());
    }

    /** Whether the rollout was advancing when the file came or was requested later, in the regions that the file names. */
    private boolean serves(Rollout rollout, FileRollout file) {
        return (rollout.requestedAt().isAfter(came) || advancing.equals(Optional.of(rollout.id())))
                && rollout.scope().containsAll(file.asked().regions());
    }

    private static Stream<Setback> setbacks(ApiClient client, FileRollout file, Rollout rollout, List<Rollout> all) {
        State state = rollout.state();
        if (RolloutResult.failed(client, rollout)) {
            return Stream.of(new Setback(rollout.id(), !state.active() && state != State.MONITORING, Optional.empty()));
        }
        return state == State.SUCCEEDED
                ? file.targets(client).filter(target -> wentBack(target, rollout, all))
                        .map(target -> new Setback(rollout.id(), true, Optional.of(target.region())))
                : Stream.empty();
    }

    /** Whether the region has left the rollout's version for one that no later rollout brought. A rollout that has succeeded stays so after a rollback. */
    private static boolean wentBack(ServingTarget target, Rollout rollout, List<Rollout> all) {
        return rollout.scope().contains(target.region()) && target
                .stable().filter(stable -> !stable.equals(rollout.version())
                        && all.stream().takeWhile(later -> !later.equals(rollout))
                                .noneMatch(later -> later.version().equals(stable)
                                        && later.scope().contains(target.region()) && !UNDONE.contains(later.state())))
                .isPresent();
    }
}
