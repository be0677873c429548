package io.althing.replica;

import io.althing.registry.values.NodeId;
import io.althing.replica.DigestVote.Verdict;
import io.althing.store.DigestMark;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import io.althing.web.Http;
import io.althing.web.LogThrottle;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this replica with the others every five seconds as long as there is something to compare, and fences it if a majority of the voters
 * has become something else. One thread of its own.
 */
public final class ReplicaCheck implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCheck.class);
    /** Where a node tells its digests. */
    public static final String PATH = "/v1/cluster/digests";
    /** How often replicas compare themselves. */
    public static final Duration EVERY = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final RegistryStore store;
    private final Replica replica;
    private final Peers peers;
    private final HttpClient client;
    private final LogThrottle refusals = new LogThrottle(System::nanoTime);
    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("replica-check").daemon(true).factory());
    private volatile Optional<String> doubt = Optional.empty();
    /** Who differed when nobody had a majority: they stay different also while they say nothing. */
    private final Set<NodeId> odd = new HashSet<>();
    private long settledAt = -1;
    private long differedAt;

    /** A check that has not started. */
    public ReplicaCheck(RegistryStore store, Replica replica, Peers peers) {
        this.store = store;
        this.replica = replica;
        this.peers = peers;
        this.client = peers.client(Duration.ofSeconds(1));
    }

    /** Compares every so often from now on. */
    public void start(Duration every) {
        var _ = thread.scheduleWithFixedDelay(this::turn, every.toMillis(), every.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** Why nobody may go forward now: replicas differ and none has a majority; empty if all is well. */
    public Optional<String> doubt() {
        return doubt;
    }

    private void turn() {
        try {
            StoreStatus status = store.status();
            if (!status.fenced() && status.appliedIndex() != settledAt) {
                compare(status);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            LOG.warn("the replicas could not be compared; trying again: {}", e.toString());
        }
    }

    private void compare(StoreStatus status) throws InterruptedException {
        Set<NodeId> voters = status.members().stream().filter(StoreStatus.MemberStatus::voter)
                .map(StoreStatus.MemberStatus::node).collect(Collectors.toSet());
        Map<NodeId, List<DigestMark>> others = new TreeMap<>();
        for (URI peer : peers.addresses()) {
            ask(peer).filter(told -> voters.contains(told.node()) && !told.node().equals(status.node()))
                    .ifPresent(told -> others.put(told.node(), told.marks()));
        }
        List<DigestMark> own = replica.recentDigests();
        var vote = new DigestVote(voters.size(), voters.contains(status.node()), own);
        if (vote.confirms(others, differedAt)) {
            // whoever differed may have seen this majority first, and stopped
            odd.clear();
        }
        conclude(vote.compare(others),
                own.getLast().index(), voters, status.node());
    }

    private void conclude(Verdict verdict, long index, Set<NodeId> voters, NodeId self) {
        switch (verdict) {
            case Verdict.Agreed agreed -> {
                int others = voters.size() - (voters.contains(self) ? 1 : 0);
                settledAt = agreed.compared().size() == others ? index : -1;
                odd.removeIf(node -> agreed.compared().contains(node) || !voters.contains(node));
                doubtful(doubt.filter(why -> !odd.isEmpty()));
            }
            case Verdict.OthersDiffer differ -> {
                LOG.error("the data of {} differs from the majority's; such a node stops itself. If one goes on, "
                        + "stop it, remove it and add an empty node under a new name"
                        + " (`althing cluster replace` leads through this)", differ.odd());
                odd.clear();
                doubtful(Optional.empty());
            }
            case Verdict.Undecided undecided -> {
                odd.addAll(undecided.odd());
                differedAt = index;
                doubtful(Optional.of(undecided.detail()));
            }
            case Verdict.Outvoted outvoted -> replica.fence(outvoted.detail());
        }
    }

    private void doubtful(Optional<String> now) {
        if (now.isPresent() && !now.equals(doubt)) {
            LOG.error(
                    "{}: nothing is promoted until one is removed and replaced by an empty node under a new name"
                            + " (`althing cluster replace` leads through this)",
                    now.get());
        }
        doubt = now;
    }

    private Optional<Digests> ask(URI peer) throws InterruptedException {
        try {
            HttpResponse<byte[]> answer = Http.send(client,
                    peers.request(peer.resolve(PATH)).timeout(PATIENCE).build(), BodyHandlers.ofByteArray());
            if (answer.statusCode() == 401 && refusals.says(peer.toString())) {
                LOG.error(
                        "{} does not know this node's token, so replicas cannot be compared; give `api.token` the file"
                                + " with the token of 'nodes'",
                        peer);
            }
            return answer.statusCode() == 200 ? Digests.parse(answer.body()) : Optional.empty();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
