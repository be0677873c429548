package io.althing.chaos.script;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.fault.Fault;
import io.althing.chaos.fault.Faults;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.web.Http;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Whether a drill may be run on a cluster of somebody's own. Nothing is changed before everything is known to fit. */
final class TargetFit {

    private static final Set<String> MORE_THAN_CUTS = Set.of("reset", "half-open", "bandwidth");
    private static final Set<Integer> DENIED = Set.of(401, 403);
    private static final int CONNECTIONS = 6;

    private final TargetConfig config;
    private final DrillScript script;
    private final ApiClient client;
    private final List<String> wrong = new ArrayList<>();
    private final Map<String, String> filedAs = new HashMap<>();

    private TargetFit(TargetConfig config, DrillScript script, ApiClient client) {
        this.config = config;
        this.script = script;
        this.client = client;
    }

    /**
     * Everything that is missing, each with its remedy.
     *
     * @param dangerous whether faults are allowed that cut, stop or end something
     */
    static List<String> missing(TargetConfig config, DrillScript script, ApiClient client, boolean dangerous) {
        var fit = new TargetFit(config, script, client);
        script.timeline().stream().map(DrillScript.Step::fault).distinct()
                .forEach(fault -> fit.fault(fault, dangerous));
        script.load().rollouts().ifPresent(fit::agents);
        List<ApiClient.Place> answering = client.places().stream().filter(fit::isWell).toList();
        if (!answering.isEmpty()) {
            try {
                fit.registry(client.asking(answering));
            } catch (UserError refused) {
                fit.wrong.add(refused.text());
            }
        }
        return fit.wrong.stream().distinct().toList();
    }

    private boolean isWell(ApiClient.Place place) {
        String name = place.region();
        ApiClient node = client.asking(List.of(place));
        Optional<JsonNode> status = answer("node " + name, node, "/v1/cluster",
                "check 'api', 'authorities' and 'tokenFile'").map(ApiResponse::json);
        if (status.isEmpty() || answer("node " + name, node, "/v1/regions",
                "every node must reach a quorum; see `althing cluster status`").isEmpty()) {
            return false;
        }
        if (!isOneNode(place, status.get().path("node").asText())) {
            return false;
        }
        if (script.timeline().stream().map(DrillScript.Step::fault)
                .anyMatch(fault -> !Faults.gentle(fault) || fault.name().equals("leadership-storm"))) {
            requireVoters(name, status.get());
        }
        String first = filedAs.computeIfAbsent(status.get().path("node").asText(), itsName -> name);
        require(first.equals(name), first + " and " + name + " are one node; correct 'nodes'");
        return true;
    }

    /** The checks take all answers of an address for one node's. A load balancer may choose anew only for a new connection. */
    private boolean isOneNode(ApiClient.Place place, String node) {
        for (int i = 0; i < CONNECTIONS; i++) {
            try (HttpClient http = Http.client(Duration.ofSeconds(10), config.tls())) {
                String other = answer("node " + place.region(), config.client(http).asking(List.of(place)),
                        "/v1/cluster", "check 'api'").map(status -> status.json().path("node").asText()).orElse(node);
                if (!other.equals(node)) {
                    wrong.add("both " + node + " and " + other + " answer at the 'api' of " + place.region()
                            + "; give each node's own address, not a load balancer's");
                    return false;
                }
            }
        }
        return true;
    }

    private boolean has(String fault) {
        return script.timeline().stream().anyMatch(step -> step.fault().name().equals(fault));
    }

    /** A fault picks its victims as if the file's nodes were the voters. */
    private void requireVoters(String name, JsonNode status) {
        String itsName = status.path("node").asText();
        require(itsName.equals(name), "the node at the 'api' of " + name + " is " + itsName + "; correct 'nodes'");
        for (JsonNode member : status.path("members")) {
            String node = member.path("node").asText();
            boolean votes = member.path("voter").asBoolean();
            require(config.nodes().containsKey(node) == votes,
                    votes
                            ? "add the voter under 'nodes': " + node + ": {region: REGION, api: URL}"
                            : "take the learner " + node + " out of 'nodes', or a fault could cost the quorum");
            if (node.equals(name) && has("region-cut")) {
                String region = Objects.requireNonNull(config.nodes().get(name)).region();
                require(member.path("peer").asText().startsWith(name + "." + region + "@"),
                        name + " is not in " + region + "; see `althing cluster status`, and correct 'nodes'");
            }
        }
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            wrong.add(otherwise);
        }
    }

    private void fault(Fault fault, boolean dangerous) {
        String name = fault.name() + ": ";
        fault.needs().stream().map(this::unfit).distinct().forEach(why -> require(why.isEmpty(), name + why));
        require(!MORE_THAN_CUTS.contains(fault.name()), name + "the links of a cluster of your own can only be cut");
        require(!fault.name().equals("region-cut")
                || config.nodes().values().stream().map(TargetConfig.Node::region).distinct().count() > 1,
                name + "it needs voters in two regions");
        require(config.nodes().size() > 1 || !(Faults.ofLinks(fault) || fault.name().endsWith("-follower")),
                name + "it needs two nodes");
        require(config.nodes().size() != 2 || !Set.of("halves", "bridge").contains(fault.name()),
                name + "it needs three nodes");
        require(dangerous || Faults.gentle(fault), name + "it " + fault.does() + "; allow that with --dangerous");
        commands(fault).forEach(command -> require(config.commands().containsKey(command),
                name + "add '" + command + "' under 'commands'"));
    }

    static List<String> commands(Fault fault) {
        return switch (fault.name()) {
            case "kill-leader", "kill-follower", "kill-all", "kill-loop" -> List.of("kill", "start");
            case "rolling-restart" -> List.of("stop", "start");
            case "pause-leader", "pause-follower", "pause-all", "stutter", "starved-leader" ->
                List.of("pause", "resume");
            default -> Faults.ofLinks(fault) ? List.of("cut", "heal") : List.of();
        };
    }

    private String unfit(Fault.Need need) {
        return switch (need) {
            case DELAY, LOSS -> "a cluster of your own can be cut, but not slowed";
            case FIVE_NODES -> config.nodes().size() >= 5 ? "" : "it needs five nodes";
            case SMALL_DISKS, FAULTY_DISKS, CLOCKS, POWER, FAILPOINTS, MESSAGES, OWN_NODES, AGENTS ->
                "it needs nodes that the drill itself started";
        };
    }

    private void agents(DrillScript.Rollouts wanted) {
        TargetConfig.ForRollouts given = config.rollouts();
        require(wanted.regionLostAfter().isEmpty(),
                "the drill sets regionLostAfter, but it edits no policy of your cluster");
        require(given.approverToken().filter(token -> !token.equals(config.token())).isPresent(),
                "add 'approverTokenFile', with another person's token: althing token issue drill-approver --role approver");
        require(!given.agents().isEmpty(), "add 'agents', and their operations.token as 'operationsTokenFile'");
        given.agents().forEach((region, agent) -> {
            answer("the gateway of " + region, at(region, agent.gateway()).as(Optional.empty()), "/v2/health/live",
                    "check 'gateway'");
            require(agent.operationsToken().isPresent(), "add 'operationsTokenFile': the agents' operations.token");
            if (agent.operationsToken().isPresent()) {
                answer("the agent of " + region, at(region, agent.operations()).as(agent.operationsToken()), "/status",
                        "check 'operations', operations.host in its agent.json, and 'operationsTokenFile',"
                                + " which each of 'agents' may have for itself")
                        .map(status -> status.json().path("region").asText())
                        .ifPresent(its -> require(its.equals(region),
                                "the agent at the 'operations' of " + region + " is that of " + its
                                        + "; correct 'agents'"));
            }
        });
    }

    private ApiClient at(String name, URI address) {
        return client.asking(List.of(new ApiClient.Place(name, address)));
    }

    private Optional<ApiResponse> answer(String who, ApiClient asked, String path, String remedy) {
        try {
            ApiResponse answer = asked.send(ApiRequest.get(path));
            require(answer.ok(), who + " answers " + path + " with HTTP " + answer.status() + "; " + remedy);
            return Optional.of(answer).filter(ApiResponse::ok);
        } catch (UserError unreachable) {
            wrong.add(who + " does not answer (" + unreachable.text().lines().toList().getLast().strip() + "); "
                    + remedy);
            return Optional.empty();
        }
    }

    private void registry(ApiClient nodes) {
        ApiResponse model = nodes.send(ApiRequest.get("/v1/models/" + config.model()));
        require(model.status() == TargetModel.NOT_FOUND
                || model.orThrow().json().path("owner").asText().equals(TargetModel.OWNER),
                "the model " + config.model() + " was not made by a drill; set 'model' to a name that is free");
        if (has("leadership-storm") || has("snapshot-storm")) {
            require(!DENIED.contains(nodes.send(ApiRequest.get("/v1/tokens")).status()),
                    "a storm needs an admin's token in 'tokenFile': althing token issue drill --role admin");
        }
        script.load().rollouts().ifPresent(wanted -> {
            TargetPolicies policies = TargetPolicies.read(nodes, config.model());
            regions(nodes);
            approver(nodes);
            room(nodes, policies.active().global());
            wrong.addAll(policies.obstacles(wanted));
        });
    }

    private void regions(ApiClient nodes) {
        Set<String> named = new TreeSet<>(config.rollouts().agents().keySet());
        for (JsonNode region : Listing.all(nodes, "/v1/regions").path("items")) {
            String name = region.path("region").asText();
            require(named.remove(name), "add under 'agents': " + name + ": {gateway: URL, operations: URL}");
            require(!region.path("paused").asBoolean(), region.path("advice").asText());
        }
        require(named.isEmpty(), "'agents' names regions that the cluster does not have: " + named);
    }

    /** The role is checked before the rollout is looked up, and no rollout has this id. */
    private void approver(ApiClient nodes) {
        Optional<String> token = config.rollouts().approverToken();
        ApiRequest trial = ApiRequest
                .post("/v1/rollouts/" + "0".repeat(26) + "/approve", JsonNodes.object().put("meaning", "approve"))
                .withKey(UUID.randomUUID().toString()).ifMatch(1);
        require(token.isEmpty() || !DENIED.contains(nodes.as(token).send(trial).status()),
                "the token in 'approverTokenFile' has expired or lacks the role approver");
    }

    private void room(ApiClient nodes, GlobalPolicy global) {
        List<String> others = Listing.all(nodes, "/v1/rollouts?active=true").path("items").valueStream()
                .filter(rollout -> Set.of("running", "paused").contains(rollout.path("state").asText()))
                .map(rollout -> rollout.path("model").asText()).filter(model -> !model.equals(config.model())).toList();
        require(others.size() < global.maxConcurrentRollouts(), "rollouts of " + others
                + " leave no room for the drill's; wait, or raise maxConcurrentRollouts in the global policy");
        script.timeline().forEach(step -> require(
                Faults.gentle(step.fault()) || step.lasts().toMillis() * 2 <= global.regionLostAfterMillis(),
                step.fault().name()
                        + " lasts more than half of regionLostAfter, so a region could become absent for every model; shorten it"));
    }
}
