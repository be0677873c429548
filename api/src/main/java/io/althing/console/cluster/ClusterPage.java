package io.althing.console.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.answer.AgentPage;
import io.althing.console.layout.AgentReports;
import io.althing.console.layout.PageLayout;
import io.althing.registry.FeatureLevel;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.region.Regions;
import io.althing.store.StoreStatus;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes and the regions' agents, as this node sees them. */
public record ClusterPage(PageLayout layout, String clusterId, StoreStatus status, int level, List<Node> nodes,
        List<Place> regions) {
    private static final long USUAL_SILENCE_MILLIS = 5_000;
    private static final long GIB = 1L << 30;

    public ClusterPage {
        nodes = List.copyOf(nodes);
        regions = List.copyOf(regions);
    }

    /**
     * A member.
     *
     * @param part leader, voter or learner
     * @param style "good", "bad" or "doubtful", for its {@code state}
     * @param since when it answered last, or this node began to ask; empty while it answers
     * @param note why it is in that state
     * @param lag how far it is behind the node that is furthest; empty unless it answers, as is {@code disk}
     * @param certificate of a node that does not answer, the last one that it named if that has expired
     */
    public record Node(Genesis.Member member, String part, String style, String state, Optional<Instant> since,
            String note, String lag, String disk, boolean diskLow, Optional<Certificate> certificate) {}

    /** The certificate that a node shows to the others. */
    public record Certificate(Instant ends, boolean expired) {}

    /**
     * A region.
     *
     * @param standing why it is absent or on hold; empty if it takes part
     * @param advice what a person should do
     */
    public record Place(String region, String standing, List<String> advice, List<Agent> agents) {
        public Place {
            advice = List.copyOf(advice);
            agents = List.copyOf(agents);
        }

        /** The agents that are silent while another one reports. */
        public Stream<Agent> missing() {
            return agents.stream().allMatch(Agent::silent) ? Stream.empty() : agents.stream().filter(Agent::silent);
        }
    }

    /**
     * An agent.
     *
     * @param name with its role, where a region has several
     * @param heard when it reported last
     * @param trouble what it says is wrong; empty if nothing is
     * @param routers how its splits stand at routers other than the gateway
     */
    public record Agent(String name, boolean silent, Optional<Instant> heard, String trouble, List<String> routers) {}

    public static ClusterPage of(RegistryState state, StoreStatus status, NodeWatch.Round round, AgentReports agents,
            PageLayout layout) {
        List<Genesis.Member> members = state.all(Table.MEMBERS, "");
        List<URI> known = members.stream()
                .flatMap(member -> Stream.ofNullable(round.heard().get(member.node().value())))
                .flatMap(heard -> heard.address().stream()).toList();
        return new ClusterPage(layout, state.get(Table.GENESIS, Table.ONLY).map(Genesis::clusterId).orElse(""), status,
                FeatureLevel.agreed(state),
                members.stream().map(member -> node(member, part(member, status), round, known)).toList(),
                state.all(Table.REGIONS, "").stream().map(region -> place(state, region, agents)).toList());
    }

    private static String part(Genesis.Member member, StoreStatus status) {
        if (status.leader().filter(member.node()::equals).isPresent()) {
            return "leader";
        }
        return status.members().stream().filter(one -> one.node().equals(member.node())).findFirst()
                .map(one -> one.voter() ? "voter" : "learner").orElse("not a member now");
    }

    /** @param known where members have answered; the address of a removed node may be its successor's */
    private static Node node(Genesis.Member member, String part, NodeWatch.Round round, List<URI> known) {
        Optional<NodeWatch.Heard> heard = Optional.ofNullable(round.heard().get(member.node().value()));
        if (heard.isPresent()
                && (heard.get().address().isEmpty() || round.at().equals(Optional.of(heard.get().at())))) {
            return answering(member, part, heard.get(), round);
        }
        Optional<URI> own = heard.flatMap(NodeWatch.Heard::address).filter(round.faults()::containsKey);
        String faults = round.faults().entrySet().stream()
                .filter(fault -> own.map(fault.getKey()::equals).orElseGet(() -> !known.contains(fault.getKey())))
                .map(fault -> fault.getKey() + ": " + fault.getValue()).sorted().collect(Collectors.joining("; "));
        if (heard.isEmpty() && faults.isEmpty()) {
            return new Node(member, part, "doubtful", "unknown", Optional.empty(),
                    round.at().isEmpty() ? "this node is asking" : "its API is not among this node's api.peers", "", "",
                    false, Optional.empty());
        }
        return new Node(member, part, "bad", "does not answer",
                Optional.of(heard.map(NodeWatch.Heard::at).orElse(round.started())),
                (heard.isEmpty() ? "or longer: this node started then. " : "") + faults, "", "", false,
                heard.flatMap(last -> certificate(last.report(), round)).filter(Certificate::expired));
    }

    private static Node answering(Genesis.Member member, String part, NodeWatch.Heard heard, NodeWatch.Round round) {
        NodeWatch.Report report = heard.report();
        long behind = round.heard().values().stream().mapToLong(other -> other.report().appliedIndex()).max().orElse(0)
                - report.appliedIndex();
        boolean partitioned = report.leaderSilenceMillis() > USUAL_SILENCE_MILLIS;
        boolean up = !report.fenced() && !partitioned && !report.differs();
        String state = report.fenced()
                ? "stopped itself"
                : partitioned ? "no quorum" : report.differs() ? "data differs" : "up";
        return new Node(member, part, up ? "good" : "bad", state,
                Optional.of(heard.at()).filter(at -> partitioned && !report.fenced())
                        .map(at -> at.minusMillis(report.leaderSilenceMillis())),
                report.fenced()
                        ? "its log says why"
                        : partitioned
                                ? "or longer, if it started then; a node that catches up, or whose disk hangs, looks the same"
                                : report.differs()
                                        ? "from that of another node, so nothing is promoted; its log says more"
                                        : "",
                behind == 0
                        ? (up ? "none" : "unknown")
                        : behind + (behind == 1 ? " log entry" : " log entries"),
                disk(report), report.diskLow(), certificate(report, round));
    }

    private static String disk(NodeWatch.Report report) {
        return report.diskSize() == 0
                ? (report.diskLow() ? "nearly full" : "")
                : (report.diskLow() ? "nearly full: " : "") + size(report.diskFree()) + " free of "
                        + size(report.diskSize());
    }

    private static String size(long bytes) {
        return bytes < GIB ? (bytes >> 20) + " MiB" : String.format(Locale.ROOT, "%.1f GiB", (double) bytes / GIB);
    }

    private static Optional<Certificate> certificate(NodeWatch.Report report, NodeWatch.Round round) {
        return Optional.of(report.certificateEnds()).filter(second -> second > 0).map(Instant::ofEpochSecond)
                .map(ends -> new Certificate(ends, round.at().filter(ends::isBefore).isPresent()));
    }

    private static Place place(RegistryState state, RegionRecord region, AgentReports agents) {
        String name = region.region().value();
        RegionAgents team = state.get(Table.AGENTS, name).orElseGet(() -> RegionAgents.none(region.region()));
        Map<String, Agent> all = new TreeMap<>();
        team.members().forEach(member -> all.put(member.report().name(),
                new Agent(member.report().name() + " (" + team.role(member) + ")", true,
                        agents.last(region.region(), member.report().name()), "", List.of())));
        for (JsonNode page : agents.of(region.region()).toList()) {
            String agent = page.path("name").asText("agent");
            all.put(agent, new Agent(Optional.ofNullable(all.get(agent)).map(Agent::name).orElse(agent), false,
                    Optional.of(Instant.parse(page.path("at").asText())), AgentNews.health(page),
                    AgentPage.Split.words(AgentReports.splits(page.path("splits").valueStream()))));
        }
        return new Place(name,
                region.paused()
                        ? (region.absent() ? "absent" : "on hold") + region.why().map(": "::concat).orElse("")
                        : "",
                Stream.concat(Regions.advice(state, region).stream(), team.advice().stream()).toList(),
                all.isEmpty()
                        ? List.of(new Agent("agent", true, agents.last(region.region(), ""), "", List.of()))
                        : List.copyOf(all.values()));
    }
}
