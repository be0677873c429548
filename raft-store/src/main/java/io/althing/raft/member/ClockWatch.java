package io.althing.raft.member;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.PeerNames;
import io.althing.registry.values.NodeId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the members' clocks, and hands leadership to another voter while this node's is wrong. Any thread. */
public final class ClockWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final String REMEDY = "Set the clock, and check the machine's time service (NTP)";

    private final NodeId self;
    private final InstantSource own;
    private final ClusterClock stamps;
    private volatile ClockReadings last = ClockReadings.NONE;
    private int handed;

    public ClockWatch(NodeId self, InstantSource own, ClusterClock stamps) {
        this.self = self;
        this.own = own;
        this.stamps = stamps;
    }

    public CompletableFuture<Void> compare(NodeImpl node, RaftLinks links, MembershipChanges membership) {
        Configuration conf = node.getCurrentConf();
        List<Member> members = PeerNames.members(conf);
        if (members.isEmpty()) {
            // a node that has not joined would take itself for the majority
            return CompletableFuture.completedFuture(null);
        }
        Set<NodeId> voters = conf.getPeers().stream().map(peer -> PeerNames.member(peer).node())
                .collect(Collectors.toSet());
        Map<NodeId, ClockReadings.Reading> readings = new ConcurrentHashMap<>();
        BooleanSupplier leapt = stamps.watchForLeap();
        Consumer<ObjIntConsumer<List<Long>>> tell = listener -> {
            Map<NodeId, ClockReadings.Reading> heard = Map.copyOf(readings);
            // a quorum needs no learner, so silent ones must not keep it from comparing
            long counted = 1 + members.stream().map(Member::node)
                    .filter(id -> !id.equals(self) && (voters.contains(id) || heard.containsKey(id))).count();
            if (!leapt.getAsBoolean()) {
                listener.accept(heard.values().stream().map(ClockReadings.Reading::middle).toList(), (int) counted);
            }
        };
        return CompletableFuture.allOf(members.stream().filter(member -> !member.node().equals(self))
                .map(member -> read(member, links)
                        .thenAccept(read -> read.ifPresent(reading -> {
                            readings.put(member.node(), reading);
                            tell.accept(stamps::heard);
                        })))
                .toArray(CompletableFuture<?>[]::new)).thenRun(() -> {
                    tell.accept(stamps::compared);
                    readings.put(self, ClockReadings.Reading.OWN);
                    note(readings, voters);
                    if (wrong() && node.isLeader()) {
                        successor(readings.keySet()).ifPresent(next -> handOver(next, membership));
                    }
                });
    }

    /** Empty also if this process was paused, or its clock leapt, between question and answer. */
    private CompletableFuture<Optional<ClockReadings.Reading>> read(Member member, RaftLinks links) {
        long before = own.millis();
        return links.clock(member, PATIENCE).thenApply(theirs -> {
            long after = own.millis();
            return Optional
                    .of(new ClockReadings.Reading(theirs - Math.max(before, after), theirs - Math.min(before, after)))
                    .filter(reading -> reading.most() - reading.least() <= ClusterClock.TOLERATED_MILLIS);
        })
                .exceptionally(silent -> Optional.empty());
    }

    /** A clock that is wrong stays so when those who contradicted it fall silent. */
    private synchronized void note(Map<NodeId, ClockReadings.Reading> readings, Set<NodeId> voters) {
        boolean before = wrong();
        Map<NodeId, ClockReadings.Reading> all = new HashMap<>(before ? last.readings() : Map.of());
        all.putAll(readings);
        ClockReadings now = new ClockReadings(all, voters);
        last = now;
        if (!before) {
            now.objection(self)
                    .ifPresent(why -> LOG.warn("{}: this node does not lead while another can. {}", why, REMEDY));
        } else if (!wrong()) {
            LOG.info("no majority contradicts this machine's clock any more: this node may lead");
        }
    }

    /** Another each time, since one may be too far behind to take over. */
    private synchronized Optional<NodeId> successor(Set<NodeId> answered) {
        List<NodeId> fit = last.fitToLead().stream().filter(answered::contains).toList();
        return fit.isEmpty() ? Optional.empty() : Optional.of(fit.get(Math.floorMod(handed++, fit.size())));
    }

    private static void handOver(NodeId next, MembershipChanges membership) {
        LOG.warn("leadership is handed to {} because this machine's clock is wrong", next);
        var _ = membership.transfer(next).exceptionally(failure -> {
            LOG.warn("leadership could not be handed over ({}); trying again in {} s", failure.getMessage(),
                    ClusterClock.EVERY.toSeconds());
            return null;
        });
    }

    public boolean wrong() {
        return !last.ahead(self).isZero();
    }

    /** See {@link RaftNode#clockAhead}. */
    public Duration ahead() {
        return wrong() ? last.ahead(self) : stamps.ahead();
    }

    /** Why leadership is not handed to the node, with the remedy; empty if its clock is not known to be wrong. */
    public Optional<String> objection(NodeId node) {
        return last.objection(node).map(
                why -> why + ". " + REMEDY + "; clocks are compared every " + ClusterClock.EVERY.toSeconds() + " s");
    }
}
