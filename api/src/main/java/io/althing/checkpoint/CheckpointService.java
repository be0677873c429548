package io.althing.checkpoint;

import io.althing.audit.TreeReader;
import io.althing.audit.note.SignedNote;
import io.althing.audit.note.TrustCheck;
import io.althing.audit.proof.TlogProof;
import io.althing.audit.witness.WitnessAnswer;
import io.althing.store.AuditReader;
import io.althing.store.RegistryStore;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's checkpoints: what it serves, what it cosigns, and the loop that brings in new ones. Any thread. */
public final class CheckpointService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointService.class);

    private final RegistryStore store;
    private final AuditReader audit;
    private final HttpClient client;
    private final PublishedCheckpoint published;
    private final CheckpointLoop loop;
    private final String originHash;
    private final ScheduledExecutorService thread;
    private final LogThrottle warnings = new LogThrottle(System::nanoTime);
    private volatile CheckpointSettings settings;
    private volatile Optional<RegionCosigner> cosigner;

    /** A desk that has not started. */
    public CheckpointService(CheckpointSettings settings, RegistryStore store) {
        this.store = store;
        this.settings = settings;
        this.client = settings.peers().client(Duration.ofSeconds(1));
        this.audit = store.audit();
        var check = new TrustCheck(settings.trust().active());
        this.published = new PublishedCheckpoint(settings.kept(), audit, check);
        this.cosigner = settings.cosigning().map(cosigning -> new RegionCosigner(settings, cosigning, audit));
        this.originHash = settings.trust().originHash();
        this.loop = new CheckpointLoop(dependencies(check));
        this.thread = Executors
                .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("checkpoints").daemon(true).factory());
    }

    private CheckpointLoop.Dependencies dependencies(TrustCheck check) {
        List<PeerNode> peers = settings.peers().addresses().stream()
                .map(base -> new PeerNode(client, settings.peers(), base, settings.pace().answer())).toList();
        return new CheckpointLoop.Dependencies(settings, store, published, cosigner,
                new CosignRound(cosigners(peers), check, settings.pace()), peers, originHash);
    }

    /**
     * Brings other versions of the trust policy, and other keys, into force while it runs, before its next turn. What was served goes on
     * being served until there is a checkpoint that the new policy believes.
     *
     * @param next of the same log; with the same cosigner's memory if it cosigns
     */
    public void renew(CheckpointSettings next) {
        thread.execute(() -> bring(next));
    }

    private void bring(CheckpointSettings next) {
        var check = new TrustCheck(next.trust().active());
        Optional<RegionCosigner> before = cosigner;
        cosigner = next.cosigning().map(cosigning -> new RegionCosigner(next, cosigning, audit));
        cosigner.ifPresent(own -> before.filter(RegionCosigner::caughtUp).ifPresent(old -> own.goOn()));
        settings = next;
        published.judgeBy(check);
        loop.goOn(dependencies(check));
        LOG.info("trust policy {} of {} is active", next.trust().newest(), next.trust().origin());
    }

    private List<CosignRequest> cosigners(List<PeerNode> peers) {
        List<CosignRequest> all = new ArrayList<>();
        cosigner.ifPresent(own -> all
                .add(new CosignRequest("this region", own::addCheckpoint, settings.trust().cosigners())));
        peers.forEach(peer -> all.add(
                new CosignRequest(peer.base().toString(), peer.witness(), settings.trust().cosigners())));
        settings.outside().forEach(outside -> all.add(CosignRequest.outside(outside.name(),
                new HttpWitness(client, outside.prefix(), settings.pace().answer()), outside.key(), warnings)));
        return all;
    }

    /** Begins to bring in new checkpoints. */
    public void start() {
        long every = settings.pace().every().toMillis();
        var _ = thread.scheduleWithFixedDelay(this::turn, 0, every, TimeUnit.MILLISECONDS);
    }

    private void turn() {
        try {
            if (!loop.peers().equals(settings.peers().addresses())) {
                loop.goOn(dependencies(new TrustCheck(settings.trust().active())));
            }
            loop.turn();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("no new audit checkpoint was made; trying again in {}: {}", settings.pace().every(), e.toString());
        }
    }

    /** The newest believed checkpoint with its cosignatures; empty before the first. */
    public Optional<SignedNote> published() {
        return published.now().map(PublishedCheckpoint.Standing::note);
    }

    /** The receipt of an entry under the newest believed checkpoint; empty if that does not cover it yet. */
    public Optional<TlogProof> prove(long index) {
        return published.now().filter(standing -> index < standing.head().size())
                .map(standing -> TlogProof.of(new TreeReader(audit), index, standing.note()));
    }

    /** The trust policy in all its versions. */
    public TrustVersions trust() {
        return settings.trust();
    }

    /**
     * Answers {@code add-checkpoint} for this region; 421 if another node of the region cosigns. Blocks while the memory is forced to
     * the disk.
     *
     * @throws IOException if the cosigner's memory fails; nothing was signed
     */
    public WitnessAnswer addCheckpoint(byte[] body) throws IOException {
        Optional<RegionCosigner> own = cosigner;
        return own.isPresent()
                ? own.get().addCheckpoint(body)
                : new WitnessAnswer(421, "text/plain; charset=utf-8", "another node of this region cosigns for it\n");
    }

    /** Whether this node cosigns for its region. */
    public boolean cosigns() {
        return cosigner.isPresent();
    }

    /** Whether the hash of an origin, as in a witness's monitoring path, is this log's. */
    public boolean isOwnOrigin(String hash) {
        return hash.equals(originHash);
    }

    /**
     * What this region cosigned last, for monitors; empty if nothing yet.
     *
     * @throws IOException if the cosigner's memory fails
     */
    public Optional<SignedNote> cosigned() throws IOException {
        Optional<RegionCosigner> own = cosigner;
        return own.isPresent() ? own.get().latest() : Optional.empty();
    }

    /** Figures of this moment. */
    public CheckpointFigures figures() {
        long size = published.size();
        return new CheckpointFigures(size, published.now().map(PublishedCheckpoint.Standing::cosignatures).orElse(0),
                Math.max(0, audit.size() - size), lastCosigned(), loop.quorumReached());
    }

    private long lastCosigned() {
        try {
            Optional<RegionCosigner> own = cosigner;
            return own.isPresent() ? own.get().size() : 0;
        } catch (IOException e) {
            LOG.warn("the file that remembers what this region cosigned last cannot be read: {}", e.toString());
            return 0;
        }
    }

    /** Waits for a turn that is under way, since it reads the store and writes into the data directory. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("an audit checkpoint was still being made after 5 s; the stop goes on without it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
