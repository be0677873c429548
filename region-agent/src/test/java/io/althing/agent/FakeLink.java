package io.althing.agent;

import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.link.RegistryLink;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.Consistency;
import io.althing.store.Read;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A link to a registry in this process, which can be cut, can lose answers, and can bring them late. */
public final class FakeLink implements RegistryLink {
    /** What is wrong with the line. */
    public enum Trouble {
        NONE,
        /** No quorum: the node answers from what it last applied. */
        CUT,
        /** The node does not answer. */
        DOWN,
        /** The node takes nothing, and says that the registry pauses. */
        HANDING_OVER,
        /** The quorum is so far away that no answer from it has come yet; the node's own state is as new as any. */
        QUORUM_FAR,
        /** Changes happen, but their answers never come: the outcome is unknown. */
        ANSWERS_LOST,
        /** Changes happen, but their answers wait until they are released. */
        ANSWERS_LATE,
        /** Nothing but the way: a request arrives after the agent's pass. */
        DISTANCE
    }

    private static final Consistency NOW = new Consistency.Linearizable(Duration.ofSeconds(1));

    private final RegistryStore store;
    private final Region region;
    private final Actor actor;
    private final List<String> told = new ArrayList<>();
    private final List<Runnable> late = new ArrayList<>();
    /** Whether what is said under a term stays on its way until it is released. */
    boolean holdsFenced;
    /** The answer to every proposal of a policy, in place of the registry's. */
    Optional<RegistryAnswer<Long>> toProposals = Optional.empty();
    /** Whether views lack the counts of a vote, as those of an earlier build do. */
    boolean withoutCounts;
    int blobsRead;
    /** What the agent finds on its disk. */
    Optional<RegionView> kept = Optional.empty();
    private boolean backedUp;
    private long leap;
    private Optional<RegionView> restored = Optional.empty();
    private Trouble trouble = Trouble.NONE;
    private Optional<RegionView> applied = Optional.empty();

    public FakeLink(RegistryStore store, Region region) {
        this.store = store;
        this.region = region;
        this.actor = new Actor("agent-" + region, Actor.Kind.AGENT, Optional.of(region), List.of(Actor.Role.AGENT),
                "token", Optional.empty());
    }

    public void now(Trouble wrong) {
        trouble = wrong;
        if (wrong == Trouble.NONE) {
            release();
        }
    }

    /** The node has lost what came after this view, and has no quorum. */
    void behind(RegionView view) {
        trouble = Trouble.CUT;
        applied = Optional.of(view);
    }

    /** What is told from now on is accepted by a cluster that will be lost, so the registry stays as it is. */
    void backUp() {
        backedUp = true;
    }

    /** The registry goes on without what was told since the backup, at the indexes of a restore. */
    void restore() {
        backedUp = false;
        leap += 180_000_000_000_000L;
    }

    /** Views come from this other registry from now on. */
    void restore(RegistryStore backup) {
        restored = Optional
                .of(backup.read(NOW, state -> RegionView.of(state, region, 180_000_000_000_000L)).join().value());
    }

    /** A moment passes. */
    void passes() {
        if (trouble == Trouble.DISTANCE) {
            release();
        }
    }

    private void release() {
        List<Runnable> all = List.copyOf(late);
        late.clear();
        all.forEach(Runnable::run);
    }

    /** The request ids of everything that was told and accepted, in order. */
    List<String> told() {
        return List.copyOf(told);
    }

    @Override
    public CompletableFuture<RegistryAnswer<RegionView>> view(Freshness freshness) {
        if (trouble == Trouble.DOWN) {
            return unanswered();
        }
        if (trouble == Trouble.HANDING_OVER) {
            return CompletableFuture.completedFuture(freshness == Freshness.LINEARIZABLE
                    ? new RegistryAnswer.Rejected<>(RegistryAnswer.Rejected.HANDING_OVER, "paused")
                    : new RegistryAnswer.NotNow<>("paused"));
        }
        if (trouble == Trouble.CUT) {
            return CompletableFuture.completedFuture(freshness == Freshness.LINEARIZABLE || applied.isEmpty()
                    ? new RegistryAnswer.NotNow<>("no quorum")
                    : new RegistryAnswer.Accepted<>(applied.get(), applied.get().index()));
        }
        if (trouble == Trouble.QUORUM_FAR && freshness == Freshness.LINEARIZABLE) {
            return new CompletableFuture<>();
        }
        RegionView whole = restored
                .orElseGet(() -> read(state -> RegionView.of(state, region, store.status().appliedIndex() + leap)));
        RegionView view = withoutCounts ? withoutCounts(whole) : whole;
        applied = Optional.of(view);
        return CompletableFuture.completedFuture(new RegistryAnswer.Accepted<>(view, view.index()));
    }

    @Override
    public Optional<RegionView> lastView() {
        return kept;
    }

    private static RegionView withoutCounts(RegionView view) {
        var votes = view.rollbackVotes().stream().map(vote -> new RegionView.RollbackVoteView(vote.rollbackVote(),
                vote.votes(), vote.rules(), Optional.empty())).toList();
        return new RegionView(view.region(), view.clusterId(), view.index(), view.agreedMillis(), view.policySet(),
                view.targets(), view.rollouts(), votes, view.candidate(), view.proposed(), view.file(), view.global(),
                view.back(), view.reports(), view.segments(), view.files(), view.changes());
    }

    private <T> T read(Function<RegistryState, T> query) {
        return store.read(NOW, query).thenApply(Read::value).join();
    }

    @Override
    public CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command) {
        return tell(requestId, command, Optional.empty());
    }

    @Override
    public CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command, long term) {
        if (holdsFenced) {
            var future = new CompletableFuture<RegistryAnswer<Long>>();
            late.add(() -> future.complete(propose(requestId, command, Optional.of(term))));
            return future;
        }
        return tell(requestId, command, Optional.of(term));
    }

    boolean holds() {
        return !late.isEmpty();
    }

    private CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command, Optional<Long> term) {
        if (command instanceof Command.ProposeRegionPolicy && toProposals.isPresent()) {
            return CompletableFuture.completedFuture(toProposals.get());
        }
        if (trouble == Trouble.DOWN) {
            return unanswered();
        }
        if (trouble == Trouble.CUT || trouble == Trouble.HANDING_OVER) {
            return CompletableFuture.completedFuture(new RegistryAnswer.NotNow<>("no quorum"));
        }
        if (trouble == Trouble.DISTANCE) {
            var future = new CompletableFuture<RegistryAnswer<Long>>();
            late.add(() -> future.complete(propose(requestId, command, term)));
            return future;
        }
        RegistryAnswer<Long> answer = propose(requestId, command, term);
        if (trouble == Trouble.ANSWERS_LOST) {
            return CompletableFuture.completedFuture(new RegistryAnswer.Unknown<>("the answer was lost"));
        }
        if (trouble == Trouble.ANSWERS_LATE) {
            var future = new CompletableFuture<RegistryAnswer<Long>>();
            late.add(() -> future.complete(answer));
            return future;
        }
        return CompletableFuture.completedFuture(answer);
    }

    private RegistryAnswer<Long> propose(String requestId, Command command, Optional<Long> term) {
        if (backedUp) {
            long index = store.status().appliedIndex();
            return new RegistryAnswer.Accepted<>(index, index);
        }
        Receipt receipt = store.propose(
                new Proposal(requestId, actor, new NodeId("node-" + region), term, command),
                Duration.ofSeconds(1)).join();
        RegistryAnswer<Long> answer = receipt.rejection()
                .<RegistryAnswer<Long>>map(why -> new RegistryAnswer.Rejected<>(rule(why), why.detail()))
                .orElseGet(() -> new RegistryAnswer.Accepted<>(receipt.index(), receipt.index()));
        if (answer instanceof RegistryAnswer.Accepted && !receipt.repeated()) {
            told.add(requestId);
        }
        return answer;
    }

    /** The word the HTTP face uses: the rule of a not-now, else the kind of refusal. */
    static String rule(Rejection rejection) {
        return rejection instanceof Rejection.NotNow notNow
                ? notNow.rule()
                : rejection.getClass().getSimpleName().replaceAll("([a-z])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
    }

    @Override
    public CompletableFuture<RegistryAnswer<Blob>> blob(Sha256 digest) {
        blobsRead++;
        return found(read(state -> state.get(Table.BLOBS, digest.value())));
    }

    @Override
    public CompletableFuture<RegistryAnswer<ModelVersion>> version(ModelName model, VersionId version) {
        return found(read(state -> state.get(Table.VERSIONS, Table.key(model, version))));
    }

    private static <T> CompletableFuture<RegistryAnswer<T>> unanswered() {
        return CompletableFuture.completedFuture(new RegistryAnswer.NotNow<>("the node does not answer"));
    }

    private <T> CompletableFuture<RegistryAnswer<T>> found(Optional<T> value) {
        if (trouble == Trouble.DOWN) {
            return unanswered();
        }
        RegistryAnswer<T> answer = value.<RegistryAnswer<T>>map(v -> new RegistryAnswer.Accepted<>(v, 0))
                .orElseGet(() -> new RegistryAnswer.Rejected<>("not-found", "there is none"));
        return CompletableFuture.completedFuture(answer);
    }

    @Override
    public void onEvent(Runnable wake) {
        store.onApplied(notice -> wake.run());
    }

    @Override
    public void close() {
        // the store belongs to the test
    }
}
