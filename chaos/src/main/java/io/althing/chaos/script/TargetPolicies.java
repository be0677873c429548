package io.althing.chaos.script;

import io.althing.chaos.check.HistoryChecks;
import io.althing.chaos.history.Line;
import io.althing.chaos.history.RolloutLine;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.codec.RecordJson;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a cluster's active policies mean for the drill's model. */
record TargetPolicies(ActivePolicies active, String model) {

    private static final String SNIPPET = """
            ---
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata: {region: REGION}
            spec:
              selector: {models: [%s]}
              strategy: {canary: {steps: [{setWeight: 25}, {pause: {duration: 2s}}, {setWeight: 100}]}}
              analysis:
                interval: 1s
                minSampleSize: 20
                maxDuration: 5m
                metrics:
                  - {name: accuracy, kind: rate, bad: decrease, promoteWithin: {absolute: 0.3}, labelWindow: 2s, critical: true}
              rollback: {recovery: {window: 2s}}
              partition: {after: 8s}
            """;
    private static final long NEVER_MILLIS = Duration.ofDays(365).toMillis();
    private static final int ALL_USERS = 10_000;

    static TargetPolicies read(ApiClient client, String model) {
        return new TargetPolicies(
                new RecordJson().read(ActivePolicies.class,
                        client.need(ApiRequest.get("/v1/policy-sets/active")).body(), RecordJson.Reading.TOLERANT),
                model);
    }

    private List<RegionPolicy> policies() {
        return active.regions().stream().map(all -> ModelPolicies.of(all, new ModelName(model), Map.of())).toList();
    }

    RolloutLine.Rules rules(String region, String node) {
        RegionPolicy policy = policies().stream().filter(p -> p.region().value().equals(region)).findFirst()
                .orElseThrow();
        long pause = policy.steps().stream()
                .mapToLong(step -> step instanceof RegionPolicy.Step.Pause p ? p.durationMillis().orElse(0L) : 0).max()
                .orElse(0);
        return new RolloutLine.Rules(region, node, pause,
                policy.partition().onPartition() == RegionPolicy.OnPartition.STAY
                        ? NEVER_MILLIS
                        : policy.partition().afterMillis());
    }

    /** A history has the votes, but not the rules by which they count. */
    List<Line.Unseen> unseen() {
        GlobalPolicy.RollbackVoteRules rules = active.global().rollbackVote();
        return rules.onSilence() == GlobalPolicy.OnSilence.ABSTAIN
                && rules.votes().values().stream().allMatch(weight -> weight == 1)
                        ? List.of()
                        : List.of(new Line.Unseen(HistoryChecks.VOTE_COUNTS,
                                "the global policy weighs votes or counts silence"));
    }

    /** Why the rollouts could not end within the drill's patience, and what to change. */
    List<String> obstacles(DrillScript.Rollouts wanted) {
        if (active.policySet() == 0) {
            return List.of("the regions have agreed on no policies yet; see `althing policy show`");
        }
        int waves = active.global().barrier() == GlobalPolicy.Barrier.FREE
                ? 1
                : Math.max(1, active.global().waves().size());
        long baking = active.global().bakeMillis() * (waves - 1);
        long patience = wanted.patience().toMillis();
        long allowed = (baking < patience ? patience - baking : patience) / waves;
        List<String> found = new ArrayList<>();
        policies().forEach(policy -> obstacle(policy, wanted, allowed)
                .ifPresent(why -> found.add(policy.region() + "'s policy for " + model + " " + why)));
        if (!found.isEmpty()) {
            found.add("append this to each of these regions' policy files, with the region's name for REGION:\n"
                    + SNIPPET.formatted(model));
        }
        if (baking >= patience) {
            found.addFirst("bakeTime adds " + PolicyRanges.duration(baking)
                    + " to each rollout; run a copy of the drill with a longer 'patience' and 'duration'");
        }
        return found;
    }

    private static Optional<String> obstacle(RegionPolicy policy, DrillScript.Rollouts wanted, long allowedMillis) {
        RegionPolicy.Gates gates = policy.gates();
        long least = Math.max(leastMillis(policy, wanted.users()), labelMillis(policy, wanted));
        if (least >= NEVER_MILLIS || gates.approvals() > 1 || gates.approverRole() != Actor.Role.APPROVER) {
            return Optional.of("needs more from people than one approver's approval");
        }
        if (least > allowedMillis) {
            return Optional.of("is too slow: it takes at least " + least / 1000 + " s, and the drill allows "
                    + allowedMillis / 1000 + " s");
        }
        if (policy.validation().isPresent() || !gates.windows().isEmpty()
                || policy.strategy() != RegionPolicy.Strategy.CANARY) {
            return Optional.of("has a validation, windows or no canary");
        }
        return wanted.versions().contains("bad")
                && judged(policy).noneMatch(TargetPolicies::isAccuracy)
                        ? Optional.of("does not judge accuracy, so it would promote the bad versions")
                        : Optional.empty();
    }

    private static Stream<MetricRule> judged(RegionPolicy policy) {
        return policy.analysis().metrics().stream().filter(metric -> metric.mode() != MetricRule.Mode.DRY_RUN);
    }

    private static boolean isAccuracy(MetricRule metric) {
        return metric.name().equals("accuracy");
    }

    /** Neither a margin nor a bad version shows before the first answers have the age at which they are judged. */
    private static long labelMillis(RegionPolicy policy, DrillScript.Rollouts wanted) {
        return judged(policy)
                .filter(metric -> metric.promoteWithin().isPresent()
                        || (isAccuracy(metric) && wanted.versions().contains("bad")))
                .mapToLong(metric -> metric.labelWindowMillis().orElse(0L)).max().orElse(0);
    }

    /** A pause lasts for its duration, one check, and until the canary has had enough users. */
    private static long leastMillis(RegionPolicy policy, int usersPerSecond) {
        long millis = Math.max(policy.rollback().recoveryWindowMillis(),
                policy.monitoring().map(RegionPolicy.Monitoring::durationMillis).orElse(0L));
        long weight = ALL_USERS;
        for (RegionPolicy.Step step : policy.steps()) {
            if (step instanceof RegionPolicy.Step.Pause pause) {
                long sampling = policy.analysis().minSampleSize() * 1000 * ALL_USERS / (weight * usersPerSecond);
                millis += Math.max(pause.durationMillis().orElse(NEVER_MILLIS),
                        Math.max(sampling, policy.analysis().intervalMillis()));
            } else {
                weight = Math.max(1, step.basisPoints());
            }
        }
        return millis;
    }
}
