package io.althing.agent.plan;

import io.althing.registry.RegionRollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/** Watching, after going back, whether the users are well again, and saying so. */
final class RecoveryPlan {
    /** How long an agent without users leaves the report to the region's other agents, which may have some. */
    private static final long OTHERS_FIRST_MILLIS = 10_000;

    private RecoveryPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        return now.eachRollout(part -> {
            boolean back = now.local().actual(part.rollout().model()).canary()
                    .filter(share -> share.rollout().equals(part.rollout().id())).isEmpty();
            return part.part().recovery() == RegionRollout.Recovery.WATCHING && back && !leaving(now, part)
                    ? watch(now, part)
                    : List.of();
        });
    }

    /** Whether everybody still gets the version, as while the one before is loaded. */
    private static boolean leaving(AgentPlan.Situation now, RegionView.Part part) {
        Optional<VersionId> stable = now.local().actual(part.rollout().model()).stable();
        return stable.equals(Optional.of(part.rollout().version())) && now.view().targets().stream()
                .anyMatch(target -> target.model().equals(part.rollout().model()) && !target.stable().equals(stable));
    }

    private static List<AgentAction> watch(AgentPlan.Situation now, RegionView.Part part) {
        Recovery recovery = now.local().recovering().get(part.rollout().id());
        if (recovery == null) {
            return List.of(new AgentAction.WatchRecovery(part.rollout().model(), part.rollout().id()));
        }
        long window = part.policy().rollback().recoveryWindowMillis();
        long late = now.now().since(recovery.since()).toMillis() - window;
        boolean othersFirst = late < Math.min(window, OTHERS_FIRST_MILLIS);
        if (late < 0 || (othersFirst && !now.team().alone() && recovery.bypassed())) {
            return List.of();
        }
        if (recovery.idle() && now.team().leads() && !othersFirst && !lostUsers(now, part)) {
            return tell(now, part, recovery,
                    new Recovery.RecoveryResult(true, "no request was counted during the rollout or since"));
        }
        return recovery.result(part.policy()).map(result -> tell(now, part, recovery, result)).orElseGet(List::of);
    }

    /** Whether an agent that may have had users fell silent between the request and the rollback. Later reports tell nothing of users. */
    private static boolean lostUsers(AgentPlan.Situation now, RegionView.Part part) {
        long back = now.view().targets().stream().filter(target -> target.model().equals(part.rollout().model()))
                .mapToLong(ServingTarget::index).max().orElse(0);
        return now.team().others()
                .anyMatch(other -> other.silent() && !other.report().unused() && other.revision() < back
                        && !other.at().isBefore(part.rollout().requestedAt()));
    }

    private static List<AgentAction> tell(AgentPlan.Situation now, RegionView.Part part, Recovery recovery,
            Recovery.RecoveryResult result) {
        Optional<Long> users = recovery.baseline().stream().map(counts -> counts.canary().n()).max(Long::compare)
                .filter(most -> most > 0);
        return now.tell(
                Ids.request("recovery", part.rollout().id(), now.view().region(), part.part().revision(),
                        Ids.digest(result.recovered() + " " + result.basis() + " " + users.orElse(0L))),
                "recovery/" + part.rollout().id(), new Command.ReportRecovery(part.rollout().id(), now.view().region(),
                        result.recovered(), result.basis(), Signature.UNSIGNED, users));
    }
}
