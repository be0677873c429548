package io.althing.chaos.fault;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.arena.Agents;
import io.althing.chaos.arena.Arena;
import io.althing.chaos.arena.Link;
import io.althing.chaos.arena.LinkFault;
import io.althing.chaos.arena.ServedModel;
import io.althing.chaos.cluster.NodeStatus;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** Partitions of one region in the middle of a canary. They follow what the cluster does, so they hit the same moments on a slow machine. */
final class RegionFaults {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration SECOND_PARTITION = Duration.ofSeconds(3);
    private static final int HALF = 5_000;

    private final Arena arena;
    private final Agents agents;
    private final String region;
    private final List<String> inside;
    private final List<String> outside;
    private final ApiClient majority;

    private RegionFaults(Scene scene) {
        arena = scene.arena();
        agents = scene.rollouts().agents();
        region = scene.anyRegion();
        inside = arena.nodes().stream().filter(node -> arena.region(node).equals(region)).toList();
        outside = scene.others(inside);
        majority = arena.client(outside.getFirst());
    }

    static List<Fault> all() {
        Set<Fault.Need> needs = Set.of(Fault.Need.OWN_NODES, Fault.Need.AGENTS);
        return List.of(
                new Fault("lost-region",
                        "partitions a region during a canary until the others have finished without it, then releases it (with: region)",
                        needs, scene -> new RegionFaults(scene).lose()),
                new Fault("broken-healing",
                        "partitions a region until it rolls its canary back, and twice more while it catches up (with: region)",
                        needs, scene -> new RegionFaults(scene).breakHealing()));
    }

    private Fault.Begun lose() throws IOException, InterruptedException {
        cutDuringCanary();
        return new Fault.Begun(region, inside, () -> {
            String path = "/v1/regions/" + region;
            try {
                await("is absent, and the others have finished", () -> read(path)
                        .filter(status -> status.path("absent").asBoolean() && !status.path("behind").isEmpty())
                        .isPresent()
                        && read("/v1/rollouts")
                                .filter(all -> all.findValuesAsText("state").contains("succeeded-partly")).isPresent());
            } finally {
                arena.network().heal();
            }
            await("has returned on hold", () -> read(path)
                    .filter(status -> !status.path("absent").asBoolean() && status.path("paused").asBoolean())
                    .isPresent());
            await("is released",
                    () -> majority.send(ApiRequest.post(path + "/release", JsonNodes.object().put("reason", "a drill"))
                            .withKey(UUID.randomUUID().toString())).ok()
                            || read(path).filter(status -> !status.path("paused").asBoolean()).isPresent());
        });
    }

    private Fault.Begun breakHealing() throws IOException, InterruptedException {
        cutDuringCanary();
        return new Fault.Begun(region, inside, () -> {
            try {
                await("has rolled its canary back", () -> canaryWeight().equals(Optional.of(0)));
                long before = applied();
                healUntil("receives entries", () -> applied() > before);
                healUntil("hears the quorum, and begins to send its journal", () -> agents.status(region)
                        .filter(status -> status.at("/link/up").asBoolean()).isPresent());
            } finally {
                arena.network().heal();
            }
        });
    }

    private void healUntil(String condition, BooleanSupplier holds) throws IOException, InterruptedException {
        arena.network().heal();
        await(condition, holds);
        cut();
        Thread.sleep(SECOND_PARTITION);
    }

    private void cutDuringCanary() throws IOException, InterruptedException {
        await("serves the first step of a canary",
                () -> canaryWeight().filter(weight -> weight > 0 && weight < HALF).isPresent());
        cut();
    }

    private void cut() throws IOException {
        arena.network().apply(new LinkFault.Drop(), Link.between(inside, outside));
    }

    private Optional<Integer> canaryWeight() {
        return agents.serving(region, ServedModel.MODEL)
                .map(serving -> serving.at("/canary/weightBasisPoints").asInt());
    }

    private long applied() {
        return arena.status(agents.node(region)).map(NodeStatus::appliedIndex).orElse(0L);
    }

    private Optional<JsonNode> read(String path) {
        return Optional.of(majority.send(ApiRequest.get(path))).filter(ApiResponse::ok).map(ApiResponse::json);
    }

    private void await(String condition, BooleanSupplier holds) throws InterruptedException {
        Waiting.until(region + " " + condition, PATIENCE, holds);
    }
}
