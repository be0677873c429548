package io.althing.demo.step;

import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the steps do with rollouts. */
public final class Rollouts {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Set<State> UNDER_WAY = Set.of(State.AWAITING_APPROVAL, State.RUNNING);

    private Rollouts() {}

    /** Requests a rollout and has somebody else approve it, if it needs that. */
    static String start(DemoContext context, String version, String reason) {
        return start(context.as("operator"), context.as("approver-1"), version, reason);
    }

    /** Requests a rollout as the operator and has the approver approve it, if it needs that. */
    public static String start(ApiClient operator, ApiClient approver, String version, String reason) {
        return approved(approver, request(operator, DemoContext.MODEL, version, reason));
    }

    private static Rollout request(ApiClient operator, String model, String version, String reason) {
        return operator.need(ApiRequest.post("/v1/rollouts",
                JsonNodes.object().put("model", model).put("version", version).put("reason", reason))
                .withKey("demo-rollout-" + model + "-" + version)).as(Rollout.class);
    }

    /** Starts v1, or goes on with that; empty if the model is past its first rollout, for then people have chosen what it serves. */
    public static Optional<String> first(ApiClient operator, ApiClient approver) {
        return numbered(operator, approver, DemoContext.MODEL, 1, "the first version");
    }

    /** Starts the model's rollout of that number, which brings the version of that number, or goes on with it; empty if people have done otherwise. */
    public static Optional<String> numbered(ApiClient operator, ApiClient approver, String model, int number,
            String reason) {
        List<Rollout> earlier = Listing.of(operator, "/v1/rollouts?model=" + model, Rollout.class);
        if (earlier.size() == number - 1
                && earlier.stream().allMatch(own -> own.state() == State.SUCCEEDED)) {
            return Optional.of(approvedIfPermitted(approver, request(operator, model, "v" + number, reason)));
        }
        return earlier.stream()
                .filter(own -> earlier.size() == number && UNDER_WAY.contains(own.state())).findFirst()
                .map(only -> approvedIfPermitted(approver, only));
    }

    /** The rollout keeps waiting where a policy accepts only admins. */
    private static String approvedIfPermitted(ApiClient approver, Rollout rollout) {
        try {
            return approved(approver, rollout);
        } catch (ApiProblemException refused) {
            if (refused.problem().status() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw refused;
            }
            return rollout.id().value();
        }
    }

    private static String approved(ApiClient approver, Rollout rollout) {
        String id = rollout.id().value();
        if (rollout.state() == State.AWAITING_APPROVAL && rollout.approvals().isEmpty()) {
            approver.need(ApiRequest.post("/v1/rollouts/" + id + "/approve",
                    JsonNodes.object().put("meaning", "approve").put("comment", "looks good"))
                    .withKey("demo-approve-" + id)
                    .ifMatch(rollout.revision()));
        }
        return id;
    }

    /** Waits until the rollout has ended; how it did. */
    static State awaitEnd(DemoContext context, String rollout) throws InterruptedException {
        return context.timeline().await(Event.RolloutMoved.class,
                e -> e.rollout().value().equals(rollout) && e.state().ended(), PATIENCE).event().state();
    }

    /** Rolls out the first version and waits until every gateway serves it; milliseconds it took. */
    static long golive(DemoContext context, String version) throws InterruptedException {
        Instant began = Instant.now();
        String rollout = start(context, version, "the first version");
        Figures.require(awaitEnd(context, rollout) == State.SUCCEEDED, version + " goes live");
        for (Region region : context.cluster().regions()) {
            awaitEffective(context, region, version);
        }
        return Duration.between(began, Instant.now()).toMillis();
    }

    /** Waits until the region has confirmed that it serves only the version. */
    static void awaitEffective(DemoContext context, Region region, String version) throws InterruptedException {
        context.cluster().await().until(region + " to confirm that it serves " + version, PATIENCE,
                () -> context.timeline().find(Event.ActualReported.class, e -> e.region().equals(region)).stream()
                        .reduce((earlier, later) -> later).map(seen -> seen.event().actual())
                        .filter(e -> e.stable().equals(Optional.of(new VersionId(version))) && e.canary().isEmpty())
                        .isPresent());
    }

    /** The weights a region's canary went through, in percent. */
    static List<Double> weights(DemoContext context, String rollout, Region region) {
        return context.timeline()
                .find(Event.RegionAdvanced.class, e -> e.rollout().value().equals(rollout) && e.region().equals(region))
                .stream().map(seen -> seen.event().weightBasisPoints() / 100.0).toList();
    }
}
