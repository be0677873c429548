package io.althing.demo;

import io.althing.answer.RolloutStatus;
import io.althing.answer.TargetStatus;
import io.althing.answer.VersionStatus;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.demo.digits.Digits;
import io.althing.demo.digits.DigitsModels;
import io.althing.demo.digits.TrainedVersion;
import io.althing.demo.step.Console;
import io.althing.demo.step.DemoContext;
import io.althing.demo.step.RegisterVersions;
import io.althing.demo.step.Rollouts;
import io.althing.demo.traffic.Traffic;
import io.althing.local.GlobalPolicyProposal;
import io.althing.local.LocalCluster;
import io.althing.registry.Rollout;
import io.althing.registry.rules.policy.ActivePolicies;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Agrees on policies; puts the digits models into a running cluster, brings v1 live and sends users. Doing it again changes nothing. */
public final class DigitsLife {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long SEED = 20_240_501;
    private static final Traffic.Plan TRAFFIC = new Traffic.Plan(50, 20_000, Duration.ofMillis(300), 7);
    /** The waits of a rollout that last until a person acts or a window opens. */
    private static final Set<String> HELD = Set.of("approval", "window", "frozen", "region-paused", "not-running");

    private DigitsLife() {}

    /** Proposes the global policy file unless a policy set is active; returns once the regions have agreed. */
    public static void agree(LocalCluster cluster, Path policies) throws InterruptedException {
        ApiClient operator = cluster.client("operator");
        if (!agreed(operator)) {
            GlobalPolicyProposal.ensure(cluster.client("admin"), policies.resolve("global.yaml"));
        }
        cluster.until("the regions to agree on their policies", PATIENCE, () -> agreed(operator));
    }

    /** Returns once users send requests. */
    public static Traffic begin(LocalCluster cluster, Console console) throws InterruptedException {
        return begin(cluster, console, TRAFFIC);
    }

    /** Starts the planned requests, once v1 is live or its rollout is held. */
    public static Traffic begin(LocalCluster cluster, Console console, Traffic.Plan plan) throws InterruptedException {
        Digits digits = Digits.load();
        console.say("training three versions of the model " + DemoContext.MODEL);
        DigitsModels models = DigitsModels.train(digits, SEED);
        ApiClient operator = cluster.client("operator");
        RegisterVersions.whatIsMissing(operator, models.all());
        for (TrainedVersion version : models.all()) {
            cluster.until(version.version() + " to be ready", PATIENCE, () -> readyOrPastFirstStart(operator, version));
        }
        Optional<String> rollout = Rollouts.first(operator, cluster.client("approver-1"));
        if (rollout.isPresent()) {
            cluster.until("v1 to be live", PATIENCE,
                    () -> liveOrHeld(operator, DemoContext.MODEL, rollout.get(), console::say));
        }
        Traffic traffic = new Traffic(DemoContext.MODEL, Traffic.places(cluster), digits.heldOut(), plan);
        traffic.start();
        console.say("users send requests");
        return traffic;
    }

    /** Whether the version is ready, or the model has had its first rollout. After that, retention may delete a version's files for good. */
    public static boolean readyOrPastFirstStart(ApiClient client, TrainedVersion version) {
        return client.need(ApiRequest.get("/v1/models/" + DemoContext.MODEL + "/versions/" + version.version()))
                .as(VersionStatus.class).row().ready()
                || !client.need(ApiRequest.get("/v1/rollouts?model=" + DemoContext.MODEL)).items(Rollout.class)
                        .isEmpty();
    }

    /** Whether the first rollout has succeeded everywhere, or is held by what a start cannot wait for; that is told. */
    public static boolean liveOrHeld(ApiClient client, String model, String rollout, Consumer<String> tell) {
        RolloutStatus shown = client.need(ApiRequest.get("/v1/rollouts/" + rollout)).as(RolloutStatus.class);
        if (shown.state() == Rollout.State.SUCCEEDED) {
            return confirmed(client, model);
        }
        List<String> held = shown.waits().values().stream()
                .filter(wait -> HELD.contains(wait.rule())).map(RolloutStatus.Wait::detail)
                .distinct().toList();
        held.forEach(why -> tell.accept(model + " v1 is not live everywhere: " + why));
        return !held.isEmpty();
    }

    /** Whether the regions have agreed on policies. */
    public static boolean agreed(ApiClient client) {
        return client.need(ApiRequest.get("/v1/policy-sets/active")).as(ActivePolicies.class).policySet() > 0;
    }

    private static boolean confirmed(ApiClient client, String model) {
        return client.need(ApiRequest.get("/v1/models/" + model + "/serving")).items(TargetStatus.class).stream()
                .allMatch(TargetStatus::confirmed);
    }

}
