package io.althing.registry.rules;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutOutcome;
import io.althing.registry.RolloutOutcome.Kind;
import io.althing.registry.RolloutOutcome.Result;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.rollback.ReportDeadlines;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/** Derives a rollout's {@link RolloutOutcome}, so that no client has to. */
public final class RolloutOutcomes {
    private RolloutOutcomes() {}

    public static RolloutOutcome of(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        boolean voting = Rollouts.voting(state, rollout);
        return switch (rollout.state()) {
            case AWAITING_APPROVAL -> pending(Kind.APPROVAL, List.of());
            case PAUSED -> pending(Kind.PERSON, List.of());
            case MONITORING -> {
                if (parts.stream().anyMatch(RegionRollout::left)) {
                    yield ended(Result.FAILED);
                }
                yield voting ? pending(Kind.VOTE, List.of()) : monitoring(state, rollout, parts);
            }
            case RUNNING -> voting ? pending(Kind.VOTE, List.of()) : running(state, rollout, parts);
            case SUCCEEDED -> ended(Result.SUCCEEDED);
            case ROLLING_BACK -> awaiting(Result.FAILED, Kind.ROLLBACK, Targets.unconfirmed(state, rollout));
            case ROLLED_BACK -> rollout.ended(parts)
                    ? ended(Result.FAILED)
                    : awaiting(Result.FAILED, Kind.RECOVERY, ReportDeadlines.silent(state, rollout));
            case SUCCEEDED_PARTLY, RECOVERED, ESCALATED, ABORTED -> ended(Result.FAILED);
        };
    }

    private static RolloutOutcome running(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        List<Region> open = parts.stream().filter(RegionRollout::open).map(RegionRollout::region).toList();
        return open.isEmpty()
                ? pending(Kind.CONFIRMATION, ReportDeadlines.silent(state, rollout))
                : pending(Kind.STEPS, open);
    }

    /** A monitoring begins without the confirmation of regions that do not monitor. One that has seen the version fail must confirm that it answers. */
    private static RolloutOutcome monitoring(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        List<Region> unconfirmed = Targets.unconfirmed(state, rollout);
        List<Region> awaited = parts.stream()
                .filter(part -> unconfirmed.contains(part.region()) || InconclusiveDecisions.inMonitoring(state, part)
                        || (part.compares() && RollCalls.rolledBack(state, part.region(), rollout.id()).isPresent()))
                .map(RegionRollout::region).toList();
        return awaited.isEmpty() ? ended(Result.SUCCEEDED) : pending(Kind.CONFIRMATION, awaited);
    }

    private static RolloutOutcome pending(Kind kind, List<Region> regions) {
        return awaiting(Result.PENDING, kind, regions);
    }

    private static RolloutOutcome awaiting(Result result, Kind kind, List<Region> regions) {
        return new RolloutOutcome(result, Optional.of(new RolloutOutcome.Awaiting(kind, regions)));
    }

    private static RolloutOutcome ended(Result result) {
        return new RolloutOutcome(result, Optional.empty());
    }
}
