package io.althing.raft.formation;

import io.althing.raft.proto.IdentityRequest;
import io.althing.raft.proto.IdentityResponse;
import io.althing.registry.values.NodeId;
import io.althing.rocks.ClosedFiles;
import io.althing.rocks.PowerLoss;
import io.althing.store.kv.KeyValueFault;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a node may start on its data directory.
 *
 * <p>A seed's first start waits until all other seeds answer with their incarnations in one round; each then writes them down before
 * Raft starts. Any other empty node is a joiner and waits until a majority of the nodes it knows have answered. If any of them has met
 * this name in another life, the log this name once acknowledged is gone, and the node refuses: it must come back under a new name.
 */
public final class Formation {
    private static final Logger LOG = LoggerFactory.getLogger(Formation.class);

    private final RaftNodeConfig config;
    private final Path raftDir;
    private final IdentityFile file;
    private final int rules;
    private final long restored;
    private final LogThrottle news = new LogThrottle(System::nanoTime);

    /** Asks another node who it is. */
    public interface Ask {
        Future<IdentityResponse> ask(Member peer, IdentityRequest question);
    }

    /**
     * @param rules the number of this build's rules
     * @param restored the index of the restored snapshot on which this node starts; 0 if there is none
     */
    public Formation(RaftNodeConfig config, Path raftDir, int rules, long restored) {
        this.rules = rules;
        this.restored = restored;
        this.config = config;
        this.raftDir = raftDir;
        this.file = new IdentityFile(config.dataDir());
    }

    /**
     * Reads or begins this directory's identity and checks that it is this node's. What a start left that was refused before Raft ran is nobody's: the
     * directory is as good as empty.
     */
    public IdentityService open(RandomGenerator random) throws IOException, StartRefused {
        Optional<NodeIdentity> found = file.load();
        if (found.filter(identity -> identity.stage() == NodeIdentity.Stage.FORMED || isOwn(identity)).isPresent()) {
            check(found.get());
            return new IdentityService(file, found.get(), rules, restored);
        }
        if (holdsLogOrVotes(raftDir)) {
            throw new StartRefused(StartRefused.Kind.DAMAGED,
                    raftDir + " holds a log but " + config.dataDir() + " holds no identity file; restore it, or "
                            + remedy());
        }
        Incarnation life = found.filter(this::hasOwnName).map(NodeIdentity::incarnation)
                .orElseGet(() -> Incarnation.draw(random));
        NodeIdentity fresh = NodeIdentity.fresh(config.genesis().clusterId(), config.self(), life);
        file.store(fresh);
        return new IdentityService(file, fresh, rules, restored);
    }

    private boolean isOwn(NodeIdentity identity) {
        return hasOwnName(identity) && identity.self().equals(config.self());
    }

    /** Others may have written the name down with its incarnation already. */
    private boolean hasOwnName(NodeIdentity identity) {
        return identity.cluster().equals(config.genesis().clusterId())
                && identity.self().node().equals(config.self().node());
    }

    private void check(NodeIdentity identity) throws IOException, StartRefused {
        if (!identity.cluster().equals(config.genesis().clusterId())) {
            throw new StartRefused(StartRefused.Kind.WRONG_DIRECTORY,
                    "data directory " + config.dataDir() + " belongs to cluster '" + identity.cluster()
                            + "', not to '" + config.genesis().clusterId() + "'; point the node at its own directory");
        }
        if (!identity.self().equals(config.self())) {
            throw new StartRefused(StartRefused.Kind.WRONG_DIRECTORY,
                    "data directory " + config.dataDir() + " belongs to " + identity.self() + ", not to "
                            + config.self()
                            + "; point the node at its own directory (a changed address goes into the dial map)");
        }
        if (identity.stage() == NodeIdentity.Stage.FORMED && !Files.exists(raftDir.resolve("log").resolve("CURRENT"))) {
            throw new StartRefused(StartRefused.Kind.DAMAGED,
                    "data directory " + config.dataDir() + " has an identity but its log " + raftDir.resolve("log")
                            + " is missing; restore it, or " + remedy());
        }
        requireSoundLog(raftDir.resolve("log"));
        Optional<Path> damaged = MetaFiles.damagedIn(raftDir);
        if (damaged.isPresent()) {
            throw new StartRefused(StartRefused.Kind.DAMAGED, damaged.get()
                    + " is damaged: it is shorter than it says. Check the disk; then " + remedy());
        }
    }

    private void requireSoundLog(Path log) throws IOException, StartRefused {
        try {
            PowerLoss.dropUnfinishedWrite(log);
            ClosedFiles.check(log);
        } catch (KeyValueFault.StateDamaged damage) {
            throw new StartRefused(StartRefused.Kind.DAMAGED,
                    "the Raft log of node '" + config.self().node() + "' is damaged: " + damage.file() + ": "
                            + damage.what() + ". Writes that this node acknowledged may be lost here, so it must not"
                            + " vote. Check the disk; then " + remedy() + ". Keep " + config.dataDir()
                            + " until that node has caught up",
                    damage);
        }
    }

    private String remedy() {
        return "remove node '" + config.self().node()
                + "' from the cluster, then start it on an empty directory under a new node id and add it as a learner"
                + " (`althing cluster replace` leads through this)";
    }

    /**
     * Returns once Raft may start; asks nobody if this node has been formed before.
     *
     * @return whether the cluster is new
     */
    public boolean complete(IdentityService identities, Ask ask, BooleanSupplier stopping)
            throws IOException, StartRefused, InterruptedException {
        if (identities.identity().stage() == NodeIdentity.Stage.FORMED) {
            return false;
        }
        boolean seed = config.genesis().seed(config.self().node()).isPresent();
        List<Member> others = config.genesis().seeds().stream().filter(s -> !s.node().equals(config.self().node()))
                .toList();
        int needed = seed ? others.size() : others.size() / 2 + 1;
        Map<NodeId, Incarnation> met = new TreeMap<>();
        for (int round = 0; met.size() < needed; round++) {
            if (stopping.getAsBoolean()) {
                throw new StartRefused(StartRefused.Kind.STOPPED,
                        config.self() + " was stopped while it waited for its first start");
            }
            // a seed that answered before and is not formed may have been given another directory since
            met.clear();
            met.putAll(askAll(identities, ask, others, seed));
            if (met.size() < needed) {
                if (round % 20 == 0) {
                    LOG.info("{} waits for {} before its first start; start them, or check their addresses."
                            + " If this node has run before, its data in {} are missing: check that their volume is mounted, or replace the node",
                            config.self(),
                            others.stream().filter(o -> !met.containsKey(o.node())).toList(), config.dataDir());
                }
                TimeUnit.MILLISECONDS.sleep(250);
            }
        }
        identities.formed(met);
        LOG.info("{} is formed with {}", config.self(), met.keySet());
        return seed;
    }

    private Map<NodeId, Incarnation> askAll(IdentityService identities, Ask ask, List<Member> others, boolean seed)
            throws StartRefused, InterruptedException {
        List<Future<IdentityResponse>> answers = new ArrayList<>();
        for (Member peer : others) {
            answers.add(ask.ask(peer, identities.question()));
        }
        Map<NodeId, Incarnation> met = new TreeMap<>();
        for (int i = 0; i < others.size(); i++) {
            Optional<IdentityResponse> answer = await(answers.get(i));
            if (answer.isPresent() && (judge(identities, others.get(i), answer.get()) || seed)
                    && sameRules(others.get(i), answer.get()) && sameRestore(others.get(i), answer.get())) {
                met.put(others.get(i).node(), Incarnation.of(answer.get().getIncarnation().toByteArray()));
            }
        }
        return met;
    }

    private static Optional<IdentityResponse> await(Future<IdentityResponse> answer) throws InterruptedException {
        try {
            return Optional.of(answer.get());
        } catch (ExecutionException e) {
            LOG.debug("no answer yet", e);
            return Optional.empty();
        }
    }

    /** Whether the answer comes from a formed node; refuses if it shows that this node must not start. */
    private boolean judge(IdentityService identities, Member peer, IdentityResponse answer) throws StartRefused {
        if (!answer.getCluster().equals(config.genesis().clusterId())) {
            throw new StartRefused(StartRefused.Kind.WRONG_DIRECTORY,
                    peer + " answers for cluster '" + answer.getCluster() + "', not '" + config.genesis().clusterId()
                            + "'; correct its address in the genesis file");
        }
        if (!answer.getMember().equals(peer.toString())) {
            throw new StartRefused(StartRefused.Kind.WRONG_DIRECTORY,
                    "at " + peer.address() + " answers " + answer.getMember() + ", not " + peer
                            + "; correct the genesis file or the dial map");
        }
        if (!answer.getRecorded().isEmpty()) {
            Incarnation recorded = Incarnation.of(answer.getRecorded().toByteArray());
            if (!recorded.equals(identities.identity().incarnation())) {
                throw new StartRefused(StartRefused.Kind.WIPED,
                        "node '" + config.self().node() + "' has been part of this cluster before (" + peer.node()
                                + " has met it) but its data directory " + config.dataDir()
                                + " is empty: the log and the votes it had are gone. "
                                + "A node never returns under its old name: " + remedy());
            }
        }
        return answer.getStage() == IdentityResponse.Stage.FORMED;
    }

    private boolean sameRules(Member peer, IdentityResponse answer) {
        if (answer.getRules() != rules && news.says(peer.toString())) {
            LOG.info(
                    "{} waits for {}: it runs a build with rules {}, and this build has {}. Start the same build on both",
                    config.self(), peer.node(), answer.getRules(), rules);
        }
        return answer.getRules() == rules;
    }

    /** Raft takes snapshots for parts of one log, which those of two restores are not. The earlier one gives way, and the later waits for it. */
    private boolean sameRestore(Member peer, IdentityResponse answer) throws StartRefused {
        long theirs = answer.getRestoredIndex();
        if (restored != 0 && theirs > restored) {
            throw new StartRefused(StartRefused.Kind.WRONG_DIRECTORY, "the data of node '" + config.self().node()
                    + "' are from an earlier run of `althing restore` or `althing recover` than those of " + peer.node()
                    + ". All nodes need the directories of one run: replace this machine's directory, including "
                    + config.dataDir() + ", with the one from that run");
        }
        return theirs == 0 || theirs == restored || restored == 0;
    }

    /** A snapshot alone is what a restore leaves. */
    private static boolean holdsLogOrVotes(Path dir) throws IOException {
        if (!Files.isDirectory(dir)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(dir)) {
            return entries.anyMatch(entry -> !entry.endsWith("snapshot"));
        }
    }
}
