package io.althing.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.google.protobuf.ByteString;
import io.althing.raft.formation.IdentityService;
import io.althing.raft.formation.Incarnation;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.PeerNames;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.log.StorageFactory;
import io.althing.raft.machine.FatalError;
import io.althing.raft.member.RaftLinks;
import io.althing.raft.proto.IdentityRequest;
import io.althing.raft.proto.IdentityResponse;
import io.althing.raft.proto.Progress;
import io.althing.raft.proto.Run;
import io.althing.registry.values.NodeId;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether this node runs on an old copy of its data directory, which has forgotten votes and entries. Members tell each other how far they have
 * come, and each hears what the other remembers of it. Until then the two hold no election together. Any thread.
 */
final class OldCopyCheck {
    /** How often progress is told and stored, if there is any. */
    static final Duration EVERY = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(OldCopyCheck.class);

    private final RaftNodeConfig config;
    private final IdentityService identities;
    private final StorageFactory storage;
    private final ProgressBook book;
    private final LogThrottle warnings = new LogThrottle(System::nanoTime);
    private final Consumer<FatalError> fence;
    private final Set<Member> heard = ConcurrentHashMap.newKeySet();
    private final Set<Member> asking = ConcurrentHashMap.newKeySet();
    private final Map<Member, Run> told = new ConcurrentHashMap<>();
    private final CompletableFuture<String> refusal = new CompletableFuture<>();
    private volatile Optional<RaftLinks> links = Optional.empty();

    /** @throws StartRefused if the directory was found to be an old copy before */
    OldCopyCheck(RaftNodeConfig config, IdentityService identities, StorageFactory storage, Consumer<FatalError> fence)
            throws IOException, StartRefused {
        this.config = config;
        this.identities = identities;
        this.storage = storage;
        this.fence = fence;
        this.book = new ProgressBook(config.dataDir().resolve("raft").resolve("progress"));
        requireNoRefusal();
    }

    /** Asks the members as soon as Raft has opened its log, and waits a second at most. A later answer fences the node instead of refusing its start. */
    void begin(NodeImpl node, RaftLinks through, long runId) throws IOException, StartRefused {
        book.begin(runId, storage.termFound(), node.getLastLogIndex());
        book.store();
        links = Optional.of(through);
        tell(node).completeOnTimeout(null, EVERY.toMillis(), TimeUnit.MILLISECONDS).join();
        requireNoRefusal();
        var _ = refusal.thenAccept(why -> fence.accept(new FatalError(FatalError.Kind.OLD_COPY, why)));
    }

    private void requireNoRefusal() throws StartRefused {
        if (refused()) {
            throw new StartRefused(StartRefused.Kind.WIPED, book.now().getRefusal());
        }
    }

    private boolean refused() {
        return !book.now().getRefusal().isEmpty();
    }

    /** Tells each member that does not know yet how far this node has come. */
    CompletableFuture<Void> tell(NodeImpl node) {
        Run run = book.reached(storage.termOnDisk(), storage.onDisk(node.getLastCommittedIndex()));
        return CompletableFuture.allOf(PeerNames.members(node.getCurrentConf()).stream()
                .filter(member -> !member.equals(config.self()) && !Objects.equals(run, told.get(member)))
                .filter(asking::add).map(member -> ask(member).thenRun(() -> asking.remove(member)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Whether this node may give the peer its vote, or ask for the peer's. Known at once if the peer was heard before. */
    CompletableFuture<Boolean> mayVoteWith(Member peer) {
        return heard.contains(peer)
                ? CompletableFuture.completedFuture(!refused())
                : ask(peer).thenApply(asked -> heard.contains(peer) && !refused());
    }

    private CompletableFuture<Void> ask(Member peer) {
        if (links.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        Progress own = book.now();
        return links.orElseThrow()
                .ask(peer, identities.question().toBuilder().setProgress(own).build(), config.settings().timing().rpc())
                .thenAccept(answer -> {
                    if (answer.getMember().equals(peer.toString())) {
                        hear(peer, answer.getIncarnation(), answer.getProgress());
                        told.put(peer, own.getRunsList().getLast());
                    }
                }).exceptionally(silent -> null);
    }

    /** Who this node is, and for a node that tells its progress, this one's. */
    IdentityResponse answer(IdentityRequest question) throws IOException {
        IdentityResponse answer = identities.answer(question);
        if (!question.hasProgress()) {
            return answer;
        }
        if (links.isEmpty()) {
            return answer.toBuilder().setProgress(book.now().toBuilder().clearRuns()).build();
        }
        Member peer = Member.parse(question.getMember());
        if (storage.isMember(PeerNames.peer(peer).toString())) {
            hear(peer, question.getIncarnation(), question.getProgress());
        }
        return answer.toBuilder().setProgress(book.now()).build();
    }

    private void hear(Member peer, ByteString incarnation, Progress theirs) {
        Run known = theirs.getOthersOrDefault(identities.identity().incarnation().hex(), Run.getDefaultInstance());
        ProgressBook.missing(book.now().getRunsList(), known).ifPresent(what -> refuse(peer, what));
        heard.add(peer);
        if (book.note(Incarnation.of(incarnation.toByteArray()).hex(), theirs.getRunsList())) {
            store();
        }
    }

    private void refuse(Member witness, String what) {
        NodeId self = config.self().node();
        String why = "the data directory of node '" + self + "' is an old copy: " + witness.node() + " knows that "
                + what
                + ". The node has forgotten votes or writes that it acknowledged, so it must not take part. Put its newest data back in "
                + config.dataDir() + ", or run: althing cluster replace " + self
                + " --with NODE@HOST:PORT (docs/operate/machines.md)";
        book.refuse(why);
        store();
        refusal.complete(why);
    }

    /** Writes down what was heard; what cannot be written now is written the next time. */
    void store() {
        try {
            book.store();
        } catch (IOException e) {
            if (warnings.says("unwritten")) {
                LOG.warn("cannot write down how far the other nodes have come ({}); check the disk", e.toString());
            }
        }
    }
}
