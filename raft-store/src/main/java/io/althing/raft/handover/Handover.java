package io.althing.raft.handover;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.althing.files.DurableFiles;
import io.althing.files.Trees;
import io.althing.raft.formation.Member;
import io.althing.raft.formation.RaftNodeConfig;
import io.althing.raft.formation.StartRefused;
import io.althing.raft.handover.Agreement.Step;
import io.althing.raft.proto.IdentityResponse;
import io.althing.raft.proto.SnapshotPartRequest;
import io.althing.raft.proto.SnapshotPartResponse;
import io.althing.raft.proto.Standing;
import io.althing.raft.snapshot.SnapshotFiles;
import io.althing.raft.snapshot.SnapshotManifest;
import io.althing.web.LogThrottle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node's part in the hand-over: it asks the members, and does what {@link Agreement} makes of their answers. */
public final class Handover {
    private static final Logger LOG = LoggerFactory.getLogger(Handover.class);
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(200);

    private final RaftNodeConfig config;
    private final Path raftDir;
    private final int rules;
    private final ConvertibleState state;
    private final Upgrade upgrade;
    private final StoredLog log;
    private final Staging staging;
    /** Lies in the directory from the seal to the end of the hand-over. */
    private final Path begun;
    private final LogThrottle news = new LogThrottle(System::nanoTime);
    private Optional<SnapshotMeta> snapshot = Optional.empty();
    /** What this node tells the others until it has the converted state. */
    private volatile Optional<Standing> waiting = Optional.empty();

    /** The other nodes. */
    public record Peers(Function<Member, Future<IdentityResponse>> ask,
            BiFunction<Member, SnapshotPartRequest, Future<SnapshotPartResponse>> fetch) {}

    /** @param rules this build's */
    public Handover(RaftNodeConfig config, int rules, ConvertibleState state, Upgrade upgrade,
            JRaftServiceFactory storages) {
        this.config = config;
        this.raftDir = config.dataDir().resolve("raft");
        this.rules = rules;
        this.state = state;
        this.upgrade = upgrade;
        this.log = new StoredLog(raftDir.resolve("log"), group(config.genesis().clusterId(), rules), storages);
        this.staging = new Staging(raftDir);
        this.begun = raftDir.resolve("handover.begun");
    }

    /** Raft's name of the cluster. Builds of different rules are different groups, so they exchange neither entries nor votes. */
    public static String group(String cluster, int rules) {
        return cluster + "-rules-" + rules;
    }

    /** Ends a hand-over that a crash interrupted, and finds out whether one is due. Call it before the node answers anybody. */
    public void open() throws IOException, StartRefused {
        staging.install(state, log);
        if (!isCurrent()) {
            readSnapshot();
        }
        if (!isCurrent()) {
            waiting = olderData();
        }
        if (waiting.isEmpty()) {
            upgrade.seal().write();
            Files.deleteIfExists(begun);
            if (!upgrade.lost().isEmpty()) {
                LOG.warn("no hand-over is due; take raft.lost out of the configuration");
            }
        }
    }

    private boolean isCurrent() {
        return state.position().applied() > 0 && state.position().rules() == rules;
    }

    /** A node that was restored, or stopped while it received a snapshot, has its furthest state there. */
    private void readSnapshot() throws IOException, StartRefused {
        OptionalLong newest = SnapshotFiles.newest(raftDir);
        if (newest.isEmpty()) {
            return;
        }
        Path dir = SnapshotFiles.directory(raftDir, newest.getAsLong());
        Optional<Path> ahead;
        try {
            snapshot = Optional.of(SnapshotFiles.meta(dir));
            ahead = newest.getAsLong() > state.position().applied()
                    ? Optional.of(SnapshotFiles.verified(dir))
                    : Optional.empty();
        } catch (IOException e) {
            throw new StartRefused(StartRefused.Kind.DAMAGED, "the snapshot " + dir + " is damaged (" + e.getMessage()
                    + "). Check the disk, then replace this node: althing cluster replace (docs/operate/machines.md)",
                    e);
        }
        if (ahead.isPresent()) {
            state.loadSnapshot(ahead.get());
        }
    }

    /** An empty state counts as older if an older build wrote its log. */
    private Optional<Standing> olderData() throws IOException, StartRefused {
        long applied = state.position().applied();
        if (applied == 0 && upgrade.sealed() && !Files.exists(begun)) {
            return Optional.empty();
        }
        LogOutline outline = log.outline(snapshot).from(applied);
        if (applied == 0 && outline.lastIndex() == 0) {
            return Optional.empty();
        }
        return Optional.of(outline.into(position()).setWaiting(true).setSealed(upgrade.sealed())
                .setCosigned(upgrade.cosigned().entries()).build());
    }

    private Standing.Builder position() {
        ConvertibleState.Position now = state.position();
        return Standing.newBuilder().setRules(now.rules()).setApplied(now.applied()).setAuditSize(now.auditSize())
                .setHandedOverAt(now.handedOverAt());
    }

    /** Any thread. */
    public Standing standing() {
        return waiting.orElseGet(() -> position().build());
    }

    /** A part of this node's snapshot, for a member that takes the converted state. Any thread. */
    public SnapshotPartResponse serve(SnapshotPartRequest request) throws IOException {
        if (waiting.isPresent()) {
            throw new IOException("it has no converted state");
        }
        return SnapshotTransfer.serve(raftDir, request);
    }

    /**
     * Returns once the node's data have this build's rules. Waits without limit.
     *
     * @throws StartRefused if the node is stopped meanwhile, or the others have gone on without entries that it has applied
     */
    public void complete(Peers peers, BooleanSupplier stopping) throws IOException, StartRefused, InterruptedException {
        Set<Member> members = new HashSet<>();
        while (waiting.isPresent()) {
            if (stopping.getAsBoolean()) {
                throw new StartRefused(StartRefused.Kind.STOPPED,
                        config.self() + " was stopped while it waited for the hand-over");
            }
            Standing own = waiting.orElseThrow();
            members.addAll(LogOutline.of(own).members());
            var agreement = new Agreement(config.self(), own, rules, ask(peers, members));
            if (!members.addAll(agreement.members())) {
                upgrade.paused().accept(agreement.majorityWaits());
                take(agreement.next(upgrade.lost()), own, peers);
            }
        }
        upgrade.paused().accept(false);
    }

    private Map<Member, IdentityResponse> ask(Peers peers, Set<Member> members) throws InterruptedException {
        Map<Member, Future<IdentityResponse>> asked = new HashMap<>();
        members.stream().filter(member -> !member.equals(config.self()))
                .forEach(member -> asked.put(member, peers.ask.apply(member)));
        Map<Member, IdentityResponse> answers = new HashMap<>();
        for (var question : asked.entrySet()) {
            try {
                IdentityResponse answer = question.getValue().get();
                if (answer.getCluster().equals(config.genesis().clusterId())
                        && answer.getMember().equals(question.getKey().toString())) {
                    answers.put(question.getKey(), answer);
                }
            } catch (ExecutionException e) {
                LOG.debug("{} does not answer", question.getKey(), e);
            }
        }
        return answers;
    }

    private void take(Step step, Standing own, Peers peers) throws IOException, StartRefused, InterruptedException {
        switch (step) {
            case Step.Wait(String why) -> pause(own, why);
            case Step.Seal _ -> seal(own);
            case Step.Skip _ -> end();
            case Step.Convert(SnapshotMeta at) -> convert(at);
            case Step.Fetch(Member from) -> fetch(own, from, peers);
            case Step.LeftBehind(Member by, long at) -> throw new StartRefused(StartRefused.Kind.WIPED,
                    "node '" + config.self().node() + "' has applied the log up to entry " + own.getApplied()
                            + " by older rules, and " + by.node() + " has gone on from entry " + at
                            + " without it. Replace it: althing cluster replace " + config.self().node()
                            + " --with NODE@HOST:PORT (docs/operate/upgrades.md)");
        }
    }

    private void pause(Standing own, String why) throws InterruptedException {
        if (news.says(why)) {
            LOG.info("{} waits for the hand-over from rules {} to {}{}: {} (docs/operate/upgrades.md)",
                    config.self().node(),
                    own.getRules(), rules, own.getSealed() ? "" : ", and has changed nothing", why);
        }
        Thread.sleep(BETWEEN_ROUNDS);
    }

    private void seal(Standing own) throws IOException {
        if (!own.getSealed()) {
            DurableFiles.replace(begun, new byte[0]);
            upgrade.seal().write();
            waiting = Optional.of(own.toBuilder().setSealed(true).build());
        }
    }

    private void end() throws IOException {
        Files.deleteIfExists(begun);
        waiting = Optional.empty();
    }

    private void convert(SnapshotMeta at) throws IOException, StartRefused {
        LOG.info("{} has the furthest state, at log entry {}, and converts it", config.self().node(),
                state.position().applied());
        Path draft = staging.begin();
        state.saveConverted(draft.resolve(SnapshotManifest.STATE_DIR), draft.resolve("work"));
        Trees.delete(draft.resolve("work"));
        adopt(at);
    }

    private void fetch(Standing own, Member from, Peers peers) throws IOException, StartRefused, InterruptedException {
        seal(own);
        var transfer = new SnapshotTransfer(
                part -> peers.fetch.apply(from, part.setSender(config.self().toString()).build()), staging.begin());
        SnapshotMeta at;
        try {
            at = transfer.fetch();
        } catch (IOException e) {
            pause(standing(), "the converted state cannot be fetched from " + from.node() + ": " + e.getMessage());
            return;
        }
        adopt(at);
    }

    /** This node's own snapshot can be later only by entries without a command, and its log may begin there. */
    private void adopt(SnapshotMeta at) throws IOException, StartRefused {
        staging.commit(snapshot.filter(own -> own.getLastIncludedIndex() > at.getLastIncludedIndex()).orElse(at));
        staging.install(state, log);
        end();
        LOG.info("{} has the state that was handed over at log entry {}, and follows rules {}", config.self().node(),
                state.position().handedOverAt(), rules);
    }
}
