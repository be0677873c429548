package io.althing.cli.view;

import io.althing.answer.AgentPage;
import io.althing.answer.ClusterStatus;
import io.althing.answer.Lacking;
import io.althing.answer.RegionStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.node.MachinePort;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster's nodes, each asked at its own API: only the leader changes members, and {@code endpoints.json} names one node of a region. */
public final class Members {
    public static final String LACKING = "/v1/cluster/lacking";

    private static final int SERVER_ERRORS = 500;
    private static final long CUT_OFF_MILLIS = 5000;
    private static final String SILENT = "it does not answer";

    private final ClusterOptions cluster;
    private final String scheme;
    private final Set<NodeId> unchecked = new HashSet<>();
    private ApiClient client;

    public Members(ClusterOptions cluster, String principal) {
        this.cluster = cluster;
        this.client = cluster.client(principal);
        this.scheme = client.places().getFirst().api().getScheme();
    }

    public ApiClient client() {
        return client;
    }

    /** Asks the region last from now on: a node that is no member answers only when its time is up. */
    public void avoid(Region region) {
        client = client.asking(client.places().stream()
                .sorted(Comparator.comparing(place -> place.region().equals(region.value()))).toList());
    }

    public ApiResponse get(String path) {
        try {
            return client.need(ApiRequest.get(path));
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return fromAnotherMachine(path).orElseThrow(() -> e);
        }
    }

    public RegionStatus region(Region region) {
        return get("/v1/regions/" + region).as(RegionStatus.class);
    }

    /** Without what they serve. */
    public List<RegionStatus> regions() {
        return get("/v1/regions?models=").items(RegionStatus.class);
    }

    /** In a cluster of one region, the only listed node may be the one that is gone. The machine that answers is asked first from now on. */
    private Optional<ApiResponse> fromAnotherMachine(String path) {
        List<ApiClient.Place> listed = client.places();
        if (listed.size() > 1 || !portsInARow() || cluster.asksOneRegion()) {
            return Optional.empty();
        }
        for (Genesis.Member machine : machinesOf(listed.getFirst().region())) {
            ApiClient.Place place = place(machine);
            Optional<ApiResponse> answer = listed.contains(place)
                    ? Optional.empty()
                    : ask(machine, path).filter(ApiResponse::ok);
            if (answer.isPresent()) {
                client = client.asking(List.of(place, listed.getFirst()));
                return answer;
            }
        }
        return Optional.empty();
    }

    private List<Genesis.Member> machinesOf(String region) {
        try {
            return cluster.directory().machinesOf(new Region(region));
        } catch (IOException | IllegalArgumentException none) {
            return List.of();
        }
    }

    /** Empty if there is no such region. */
    public Optional<RegionStatus> findRegion(Region region) {
        return Answers.find(client, "/v1/regions/" + region, RegionStatus.class);
    }

    /** The file that the region proposed last. */
    public Optional<RegionPolicyFile> policyOf(Region region) {
        return Answers.find(client, "/v1/policies/" + region, RegionPolicyFile.class);
    }

    public ApiResponse change(ApiRequest call) {
        return client.need(call.withKey(UUID.randomUUID().toString()));
    }

    /** The text of a policy file, by its digest. */
    public byte[] text(Sha256 file) {
        return client.need(ApiRequest.get("/v1/blobs/" + file)).body();
    }

    /** Those that the registry records; from now on they are asked, too, after the listed regions. */
    public List<Genesis.Member> all() {
        List<Genesis.Member> all = regions().stream().flatMap(region -> region.members().stream()).toList();
        if (portsInARow() && !cluster.asksOneRegion()) {
            client = client
                    .among(Stream.concat(client.places().stream(), all.stream().map(this::place)).distinct().toList());
        }
        return all;
    }

    /** Where a region has several nodes, those that answer here. It warns of the others, since only its own node knows what an agent reports. */
    public List<Genesis.Member> answeringOfSeveral(RegionStatus region) {
        List<Genesis.Member> all = region.members();
        if (all.size() < 2) {
            return List.of();
        }
        List<Genesis.Member> answering = all.stream().filter(this::runs).toList();
        all.stream().filter(member -> !answering.contains(member))
                .forEach(member -> warnOnce(member, portsInARow()
                        ? SILENT
                        : "only with the directory of `althing cluster init` can every node be asked"));
        return answering;
    }

    private void warnOnce(Genesis.Member member, String why) {
        if (unchecked.add(member.node())) {
            cluster.progress("warning: agents at " + member.node() + " are not checked: " + why);
        }
    }

    public List<Genesis.Member> in(Region region) {
        return all().stream().filter(member -> member.region().equals(region)).toList();
    }

    public boolean portsInARow() {
        return Files.isDirectory(cluster.home().resolve("machines"));
    }

    private ApiClient.Place place(Genesis.Member member) {
        String region = member.region().value();
        return new ApiClient.Place(region,
                portsInARow() ? MachinePort.API.at(scheme, member.peer()) : cluster.endpoints().region(region).api());
    }

    /** Asks one node; empty if it cannot be reached, also if its proxy says so: a node's own errors have a type. */
    public Optional<ApiResponse> ask(Genesis.Member member, String path) {
        try {
            return Optional.of(client.asking(List.of(place(member))).send(ApiRequest.get(path)))
                    .filter(Members::isNodesOwn);
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static boolean isNodesOwn(ApiResponse answer) {
        return answer.status() < SERVER_ERRORS || !answer.problem().type().isEmpty();
    }

    public boolean runs(Genesis.Member member) {
        return whyNotRunning(member).isEmpty();
    }

    /** Whether it runs and hears the leader. Its API may be reached from here although the other nodes cannot reach it. */
    public boolean follows(Genesis.Member member) {
        return runs(member) && !isCutOff(member);
    }

    /** A node that cannot judge a token lacks the leader's log. */
    private boolean isCutOff(Genesis.Member member) {
        return ask(member, "/v1/cluster").filter(answer -> answer.ok()
                ? answer.as(ClusterStatus.class).leaderSilenceMillis() > CUT_OFF_MILLIS
                : answer.status() >= SERVER_ERRORS).isPresent();
    }

    /** Its API, and what happens there. A node that has not joined knows no issued token, so one that refuses to tell its name counts as running. */
    public Optional<String> whyNotRunning(Genesis.Member member) {
        ApiClient.Place place = place(member);
        String at = place.api() + ": ";
        try {
            ApiResponse answer = client.asking(List.of(place)).send(ApiRequest.get("/v1/cluster"));
            if (!answer.ok()) {
                return isNodesOwn(answer) ? Optional.empty() : Optional.of(at + "HTTP " + answer.status());
            }
            return Optional.of(answer.as(ClusterStatus.class).node()).filter(node -> !node.equals(member.node()))
                    .map(node -> at + node + " answers");
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return Optional.of(at + place.causeIn(e).orElse(SILENT));
        }
    }

    /** The registry's record of the node. */
    public Optional<RegionStatus.Node> record(Genesis.Member member) {
        return region(member.region()).nodes().stream().filter(node -> node.node().equals(member.node())).findFirst();
    }

    /** Whether the node votes; empty while it does not replicate. */
    public Optional<Boolean> vote(Genesis.Member member) {
        return record(member).flatMap(RegionStatus.Node::voter);
    }

    public boolean votes(Genesis.Member member) {
        return vote(member).orElse(false);
    }

    /** What agents told this node of late. */
    public List<AgentPage> agents(Genesis.Member member) {
        return reports(ask(member, "/v1/agents"));
    }

    /** What agents told this node of late, for a check that goes on without it: a node that is cut off or catches up may tell only its name. */
    public List<AgentPage> agentsOrWarning(Genesis.Member member) {
        Optional<ApiResponse> answer = ask(member, "/v1/agents");
        if (answer.filter(ApiResponse::ok).isEmpty()) {
            warnOnce(member, answer.map(refusal -> refusal.problem().title()).orElse(SILENT));
        }
        return reports(answer);
    }

    private static List<AgentPage> reports(Optional<ApiResponse> answer) {
        return answer.filter(ApiResponse::ok).map(told -> told.items(AgentPage.class)).orElse(List.of());
    }

    public static double requestsPerSecond(List<AgentPage> agents) {
        return agents.stream().flatMap(page -> page.serving().stream())
                .mapToDouble(served -> served.requestsPerSecond().doubleValue()).sum();
    }

    /** Whether another node leads; if not, asks one after the other, since one with a wrong clock is refused. */
    public boolean relieve(Genesis.Member member) {
        if (record(member).filter(RegionStatus.Node::leads).isEmpty()) {
            return true;
        }
        Optional<ApiResponse> answer = Optional.empty();
        for (Genesis.Member other : voters()) {
            if (answer.filter(ApiResponse::ok).isEmpty() && !other.equals(member) && follows(other)) {
                answer = Optional.of(client.send(
                        ApiRequest.post("/v1/cluster/transfer", JsonNodes.object().put("node", other.node().value()))
                                .withKey(UUID.randomUUID().toString())));
            }
        }
        answer.ifPresent(ApiResponse::orThrow);
        return false;
    }

    public List<Genesis.Member> voters() {
        return all().stream().filter(this::votes).toList();
    }

    /** What a person must do first, if stopping the node would cost the quorum. */
    public Optional<String> beforeStopping(Genesis.Member member) {
        return beforeLosing(member, 0);
    }

    /** What a person must do first, if removing the node would cost the quorum. */
    public Optional<String> beforeRemoving(Genesis.Member member) {
        return beforeLosing(member, 1);
    }

    /** If no majority answers here although the cluster works, silence tells nothing about a node. */
    private Optional<String> beforeLosing(Genesis.Member member, int fewerVoters) {
        List<Genesis.Member> voters = portsInARow() ? voters() : List.of();
        if (voters.size() < 2 || !voters.contains(member) || !follows(member)) {
            return Optional.empty();
        }
        var byRunning = voters.stream().filter(voter -> !voter.equals(member))
                .collect(Collectors.partitioningBy(this::runs));
        List<Genesis.Member> running = byRunning.getOrDefault(true, List.of());
        List<Genesis.Member> cutOff = running.stream().filter(this::isCutOff).toList();
        if (2 * (running.size() + 1) <= voters.size()
                || 2 * (running.size() - cutOff.size()) > voters.size() - fewerVoters) {
            return Optional.empty();
        }
        String step = Stream.concat(
                names(byRunning.getOrDefault(false, List.of())).map("start or replace "::concat).stream(),
                names(cutOff).map(nodes -> "reconnect or replace " + nodes + " (cut off from the leader)").stream())
                .reduce((one, other) -> one + ", or " + other).orElse("add a voter");
        return Optional.of(step + ": without " + member.node() + " the cluster would have no quorum");
    }

    private static Optional<String> names(List<Genesis.Member> nodes) {
        return nodes.stream().map(member -> member.node().value()).reduce((one, other) -> one + ", " + other);
    }

    /** Empty if the member is out already, as when the request was repeated because its answer was lost. */
    public Optional<ApiResponse> remove(Genesis.Member member, boolean acceptLoss) {
        if (!acceptLoss && portsInARow()) {
            requireOtherHolders(member);
        }
        try {
            return Optional.of(remove(member.node(), acceptLoss));
        } catch (ApiProblemException e) {
            if (!e.problem().type().equals("not-found")) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The registry guards the files of versions, but does not know who holds recorded requests and stored files. */
    private void requireOtherHolders(Genesis.Member leaving) {
        List<Genesis.Member> all = all();
        List<String> last = new ArrayList<>(all.contains(leaving) ? lackedByAllBut(leaving, all) : List.of());
        if (!last.isEmpty()) {
            lackedBy(leaving).ifPresent(last::removeAll);
        }
        if (!last.isEmpty()) {
            throw new UserError(ExitCode.REFUSED, leaving.node() + " may be the last node with "
                    + RecordedRequests.some(last)
                    + ". Let another node fetch them, upload them to one with `althing artifact put FILE --via REGION`, or give them up with --accept-loss");
        }
    }

    /** The recorded requests and stored files that all other nodes lack, of those that tell. Asks no more of them than it needs, since one may be silent. */
    public List<String> lackedByAllBut(Genesis.Member leaving, List<Genesis.Member> all) {
        Optional<List<String>> common = Optional.empty();
        for (Genesis.Member other : all) {
            if (!other.equals(leaving) && common.filter(List::isEmpty).isEmpty()) {
                common = Stream.concat(common.stream(), lackedBy(other).stream())
                        .reduce((before, its) -> before.stream().filter(its::contains).toList());
            }
        }
        return common.orElse(List.of());
    }

    private Optional<List<String>> lackedBy(Genesis.Member member) {
        return ask(member, LACKING).filter(ApiResponse::ok)
                .map(answer -> RecordedRequests.names(answer.as(Lacking.class)));
    }

    public ApiResponse remove(NodeId node, boolean acceptLoss) {
        return change(ApiRequest.delete("/v1/cluster/members/" + node + (acceptLoss ? "?acceptLoss=true" : "")));
    }
}
