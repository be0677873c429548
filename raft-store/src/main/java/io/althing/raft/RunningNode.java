package io.althing.raft;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcServer;
import io.althing.raft.formation.Formation;
import io.althing.raft.formation.IdentityService;
import io.althing.raft.formation.PeerNames;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.formation.RaftSettings;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.handover.Handover;
import io.althing.raft.log.StorageFactory;
import io.althing.raft.machine.AppliedIndex;
import io.althing.raft.machine.Committed;
import io.althing.raft.machine.FatalError;
import io.althing.raft.machine.JraftMachine;
import io.althing.raft.machine.NodeView;
import io.althing.raft.machine.ProposalClosure.Outcome;
import io.althing.raft.machine.ReplicatedStateMachine;
import io.althing.raft.member.AdminFailure;
import io.althing.raft.member.ClockWatch;
import io.althing.raft.member.ClusterClock;
import io.althing.raft.member.MembershipChanges;
import io.althing.raft.member.NonMembers;
import io.althing.raft.member.RaftFailures;
import io.althing.raft.member.RaftLinks;
import io.althing.raft.request.Appender;
import io.althing.raft.request.CommitNews;
import io.althing.raft.request.GroupCommit;
import io.althing.raft.request.ProposeFailure;
import io.althing.raft.request.Proposer;
import io.althing.raft.request.Reader;
import io.althing.raft.request.ResultCodec;
import io.althing.raft.transport.RaftTransport;
import io.althing.raft.transport.TransportNodeOptions;
import io.althing.registry.values.NodeId;
import io.althing.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of a started node and the order in which they come and go. */
final class RunningNode<R> {
    private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
    private static final Poll PORT_IS_FREE = Poll.every(Duration.ofMillis(100)).atMost(Duration.ofSeconds(1));
    /** How late a retry or an expiry may be; a change of the leader is heard at once. */
    private static final Duration TICK = Duration.ofMillis(50);

    private final RaftNodeConfig config;
    private final ReplicatedStateMachine<R> machine;
    private final ResultCodec<R> codec;
    private final RaftNode.Hooks hooks;
    private final RaftTransport transport;
    private final NodeView view = new NodeView(System.nanoTime());
    private final AppliedIndex applied = new AppliedIndex();
    private final Configuration seeds;
    private final StorageFactory storage;
    private final AtomicReference<@Nullable Raft<R>> raft = new AtomicReference<>();
    private final NodeEvents events;
    private final ClusterClock clock;
    private final ClockWatch clocks;
    private final NodeExecutors executors;
    private final String group;
    private final Optional<Handover> handover;
    private final CompletableFuture<Void> known = new CompletableFuture<>();
    private @Nullable RpcServer server;
    private @Nullable RaftLinks links;
    private Runnable storeProgress = () -> {};

    /** What exists once Raft runs. */
    private record Raft<R>(NodeImpl node, Appender<R> appender, Proposer<R> proposer, Reader<R> reader,
            MembershipChanges membership, CommitNews news) {}

    RunningNode(RaftNodeConfig config, ReplicatedStateMachine<R> machine, ResultCodec<R> codec, RaftNode.Hooks hooks,
            RaftTransport transport) {
        this.config = config;
        this.machine = machine;
        this.codec = codec;
        this.hooks = hooks;
        this.transport = transport;
        this.seeds = seeds(config);
        this.storage = new StorageFactory(seeds);
        this.group = Handover.group(config.genesis().clusterId(), machine.rules());
        this.handover = machine.convertible().map(
                state -> new Handover(config, machine.rules(), state, hooks.upgrade(), new StorageFactory(seeds)));
        this.clock = new ClusterClock(hooks.clock(), System::nanoTime);
        this.clocks = new ClockWatch(config.self().node(), hooks.clock(), clock);
        this.executors = NodeExecutors.create(config.self(), config.settings().limits().rpcThreads());
        this.events = new NodeEvents(view, executors.leadership(), hooks, this::leaderChanged,
                index -> Optional.ofNullable(raft.get()).ifPresent(r -> r.news.committed(index)));
    }

    void start(BooleanSupplier stopping) throws IOException, StartRefused, InterruptedException {
        // a node alone leads before this method returns, and whoever hears of it uses the node at once
        executors.leadership().execute(known::join);
        JraftOptions.boundPools();
        Callbacks.keepAll(group);
        openTransport();
        Path raftDir = config.dataDir().resolve("raft");
        long restored = FirstSnapshot.requireWhole(raftDir);
        Formation formation = new Formation(config, raftDir, machine.rules(), restored);
        IdentityService identities = formation.open(hooks.random());
        boolean started = false;
        try {
            OldCopyCheck copies = new OldCopyCheck(config, identities, storage, this::fence);
            TransportNodeOptions options = JraftOptions.node(config.settings(), transport, raftDir, seeds);
            options.wrapClients(client -> new CandidateClient(client, call -> mayCall(call, copies)));
            if (handover.isPresent()) {
                handover.get().open();
            }
            listen(copies);
            RaftLinks asking = new RaftLinks(transport, options, executors.rpc());
            links = asking;
            Formation.Ask ask = (peer, question) -> asking.ask(peer, question, config.settings().timing().rpc());
            if (handover.isPresent()) {
                handover.get().complete(new Handover.Peers(peer -> ask.ask(peer, identities.question()), asking::fetch),
                        stopping);
            }
            boolean fresh = formation.complete(identities, ask, stopping);
            Files.createDirectories(raftDir);
            NodeImpl node = startRaft(options, identities, asking);
            if (!view.fenced()) {
                watch(copies, node, asking);
            }
            if (fresh && config.genesis().seeds().getFirst().node().equals(config.self().node())) {
                var _ = executors.ticker().schedule(() -> FirstElection.stand(node),
                        FirstElection.DELAY.toMillis(), TimeUnit.MILLISECONDS);
            }
            started = true;
        } finally {
            if (!started) {
                stop();
            }
        }
    }

    private void watch(OldCopyCheck copies, NodeImpl node, RaftLinks asking) throws IOException, StartRefused {
        try {
            copies.begin(node, asking, hooks.random().nextLong());
        } catch (IllegalStateException stopped) {
            LOG.debug("an error has stopped Raft, and is reported by itself", stopped);
            return;
        }
        storeProgress = copies::store;
        var _ = executors.progress().scheduleWithFixedDelay(() -> {
            var _ = copies.tell(node);
            copies.store();
        }, 0, OldCopyCheck.EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** A node whose clock is wrong leaves two rounds of an election to the others, then stands: its log may be the only one that can win. */
    private CompletableFuture<Boolean> mayCall(RequestVoteRequest call, OldCopyCheck copies) {
        if (clock.unchecked()) {
            // those who elect this node may have started after it last asked, and it dates an entry as soon as it leads
            later(Duration.ZERO, this::compareClocks);
        }
        RaftSettings.Timing timing = config.settings().timing();
        boolean yields = call.getPreVote() && clocks.wrong()
                && System.nanoTime() - view.leaderHeardNanos() < 2
                        * timing.election().plus(timing.electionSpread()).toNanos();
        return yields
                ? CompletableFuture.completedFuture(false)
                : copies.mayVoteWith(PeerNames.member(PeerId.parsePeer(call.getPeerId())));
    }

    private void leaderChanged() {
        tick(Proposer::tick);
        later(Duration.ZERO, this::compareClocks);
    }

    /** What a seed takes for the first configuration; a joiner waits to be told one. */
    private static Configuration seeds(RaftNodeConfig config) {
        Configuration seeds = new Configuration();
        if (config.genesis().seed(config.self().node()).isPresent()) {
            config.genesis().seeds().forEach(seed -> seeds.addPeer(PeerNames.peer(seed)));
        }
        return seeds;
    }

    private void openTransport() throws StartRefused {
        try {
            transport.open();
        } catch (IOException e) {
            throw new StartRefused(StartRefused.Kind.CERTIFICATE,
                    "node '" + config.self().node() + "' has no usable certificate: " + e.getMessage(),
                    e);
        }
    }

    private void listen(OldCopyCheck copies) throws StartRefused, InterruptedException {
        // a process that has just ended may hold the port a moment longer
        Optional<RpcServer> listening = PORT_IS_FREE.first(() -> tryListen(copies));
        server = listening.orElseThrow(
                () -> new StartRefused(StartRefused.Kind.ADDRESS, "cannot listen on " + config.network().listen()
                        + " for other nodes; is it in use, or not this machine's?"));
    }

    private Optional<RpcServer> tryListen(OldCopyCheck copies) {
        RpcServer listening = transport.newServer();
        NonMembers nonMembers = new NonMembers(storage::isMember, System::nanoTime);
        Processors.register(listening, executors.rpc(),
                new Processors.Reads(view, System::nanoTime, storage::membershipStable, nonMembers, copies,
                        hooks.clock(), handover),
                new ForwardProcessor<>(group,
                        () -> Optional.ofNullable(raft.get()).map(Raft::appender), codec,
                        new ForwardProcessor.Gate(nonMembers, machine::objection), executors.rpc()));
        try {
            return listening.init(null) ? Optional.of(listening) : Optional.empty();
        } catch (RuntimeException e) {
            LOG.info("cannot listen on {} yet: {}", config.network().listen(), RaftFailures.cause(e).getMessage());
            return Optional.empty();
        }
    }

    private NodeImpl startRaft(NodeOptions options, IdentityService identities, RaftLinks asking) throws StartRefused {
        options.setServiceFactory(storage);
        options.setFsm(new JraftMachine<>(machine,
                new JraftMachine.Dependencies(view, applied, executors.results(), executors.background(), events)));
        PeerId self = PeerNames.peer(config.self());
        NodeManager.getInstance().addAddress(self.getEndpoint());
        NodeImpl node;
        try {
            node = (NodeImpl) RaftServiceFactory.createAndInitRaftNode(group, self, options);
        } catch (RuntimeException e) {
            if (events.firstError().filter(error -> error.kind() == FatalError.Kind.BUILD_TOO_OLD).isPresent()) {
                throw new StartRefused(StartRefused.Kind.BUILD_TOO_OLD, events.firstError().get().detail());
            }
            if (events.firstError().filter(error -> error.kind() == FatalError.Kind.STATE_MACHINE).isPresent()) {
                throw new StartRefused(StartRefused.Kind.CANNOT_APPLY, events.firstError().get().detail());
            }
            throw new StartRefused(StartRefused.Kind.DAMAGED,
                    "Raft cannot start on " + config.dataDir() + ": " + events.firstError()
                            .map(FatalError::detail)
                            .orElse("its log, votes or snapshot cannot be read")
                            + ". Restart once; if it stays, remove node '" + config.self().node()
                            + "' and start an empty one under a new node id"
                            + " (`althing cluster replace` leads through this)",
                    e);
        }
        Appender<R> appender = new Appender<>(node, view, clock, task -> later(GroupCommit.MOST_WAITED, task));
        Proposer<R> proposer = new Proposer<>(node, appender, asking, codec,
                new Proposer.Pulse(view, System::nanoTime, this::tickLater));
        Reader<R> reader = new Reader<>(node, within -> proposer.propose(new byte[0], true, within),
                new Reader.Sources(view, applied, storage::membershipStable, executors.results(), System::nanoTime),
                task -> later(Reader.MOST_WAITED, task));
        raft.set(new Raft<>(node, appender, proposer, reader, new MembershipChanges(node, identities, asking,
                () -> {
                    var _ = appender.append(new byte[0], Appender.ANY_TERM);
                }), new CommitNews(node, appender, task -> later(CommitNews.PAUSE, task))));
        var _ = executors.ticker().scheduleWithFixedDelay(this::compareClocks, 0,
                ClusterClock.EVERY.toMillis(), TimeUnit.MILLISECONDS);
        long interval = config.settings().snapshots().interval().toMillis();
        var _ = executors.ticker().scheduleWithFixedDelay(this::snapshotIfDue, interval, interval,
                TimeUnit.MILLISECONDS);
        return node;
    }

    private void tickLater() {
        later(TICK, () -> tick(Proposer::tickAgain));
    }

    private void later(Duration delay, Runnable task) {
        try {
            var _ = executors.ticker().schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the node stops; what is open is failed by that", e);
        }
    }

    private void tick(Consumer<Proposer<R>> how) {
        try {
            Raft<R> r = raft.get();
            if (r != null) {
                how.accept(r.proposer);
            }
        } catch (RuntimeException | Error e) {
            LOG.error("repeating unanswered writes failed; trying again", e);
        }
    }

    private void compareClocks() {
        try {
            Raft<R> r = raft.get();
            if (r != null && links != null) {
                var _ = clocks.compare(r.node, links, r.membership);
            }
        } catch (RuntimeException | Error e) {
            LOG.warn("the members' clocks were not compared; trying again in {}", ClusterClock.EVERY, e);
        }
    }

    ClockWatch clocks() {
        return clocks;
    }

    CompletableFuture<Void> transfer(NodeId to) {
        return clocks.objection(to)
                .map(why -> CompletableFuture.<Void>failedFuture(new AdminFailure(AdminFailure.Kind.REFUSED, why)))
                .orElseGet(() -> membership().transfer(to));
    }

    private void snapshotIfDue() {
        try {
            Raft<R> r = raft.get();
            if (r != null && applied.get() - view.snapshotIndex() >= config.settings().snapshots().margin()) {
                r.membership.snapshot().exceptionally(this::noSnapshot);
            }
        } catch (RuntimeException | Error e) {
            var _ = noSnapshot(e);
        }
    }

    private @Nullable Void noSnapshot(Throwable failure) {
        LOG.warn("no snapshot was taken ({}); trying again in {}", failure.getMessage(),
                config.settings().snapshots().interval());
        return null;
    }

    /** From now on whoever is told of this node's leadership finds it: news that came earlier is told now. */
    void known() {
        known.complete(null);
    }

    void stop() {
        known();
        Raft<R> r = raft.get();
        if (r != null) {
            r.proposer.stop();
            r.node.shutdown();
            join(r.node);
        }
        NodeManager.getInstance().removeAddress(PeerNames.endpoint(config.self()));
        if (server != null) {
            server.shutdown();
        }
        if (links != null) {
            links.close();
        }
        // whoever serves a request or hears of an answer may need the wire until he is done
        executors.finish();
        storeProgress.run();
        transport.close();
    }

    private static void join(NodeImpl node) {
        try {
            node.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    CompletableFuture<Committed<R>> propose(byte[] payload, boolean urgent, Duration deadline) {
        return raft().proposer.propose(payload, urgent, deadline).thenApply(RunningNode::committed);
    }

    CompletableFuture<Committed<R>> proposeInTerm(byte[] payload, long expectedTerm) {
        return raft().appender.append(payload, expectedTerm).thenCompose(outcome -> switch (outcome) {
            case Outcome.Applied<R> done -> CompletableFuture.completedFuture(committed(done));
            case Outcome.Unknown<R> unknown ->
                CompletableFuture.failedFuture(new ProposeFailure.OutcomeUnknown(unknown.detail()));
            case Outcome.NotAppended<R> not -> CompletableFuture.failedFuture(switch (not.reason()) {
                case NOT_LEADER ->
                    new ProposeFailure.TermPassed("not leading in term " + expectedTerm + ": " + not.detail());
                case BUSY -> new ProposeFailure.Overloaded(not.detail());
                case STOPPED -> new ProposeFailure.Stopped(not.detail());
                case REFUSED -> new ProposeFailure.Refused(not.detail());
            });
        });
    }

    private static <R> Committed<R> committed(Outcome.Applied<R> done) {
        return new Committed<>(done.index(), done.term(),
                Objects.requireNonNull(done.result(), "result of a proposal"));
    }

    Reader<R> reader() {
        return raft().reader;
    }

    MembershipChanges membership() {
        return raft().membership;
    }

    NodeView view() {
        return view;
    }

    void fence(FatalError error) {
        view.fence();
        events.fatal(error);
    }

    Status status() {
        return StatusReport.of(config.self(), raft().node, view,
                new StatusReport.Moment(System.nanoTime(), applied.get()));
    }

    Status.Freshness freshness() {
        return StatusReport.freshness(raft().node, view, new StatusReport.Moment(System.nanoTime(), applied.get()));
    }

    private Raft<R> raft() {
        return Objects.requireNonNull(raft.get(), "only used after start");
    }

    long snapshotIndex() {
        return view.snapshotIndex();
    }
}
