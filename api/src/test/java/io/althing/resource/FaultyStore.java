package io.althing.resource;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Proposal;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Read;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreFailure;
import io.althing.store.StoreStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** A store that fails on command. */
final class FaultyStore extends ForwardingStore {
    private static final RegistryState NOTHING = new RegistryState() {
        @Override
        public <T> Optional<T> get(Table<T> table, String key) {
            return Optional.empty();
        }

        @Override
        public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
            return List.of();
        }
    };

    private volatile Optional<RuntimeException> failure = Optional.empty();
    private volatile Duration silence = Duration.ZERO;
    private volatile Duration delay = Duration.ZERO;
    private volatile boolean formed = true;
    private volatile boolean behind;
    private volatile Optional<List<StoreStatus.MemberStatus>> members = Optional.empty();

    FaultyStore(RegistryStore sound) {
        super(sound);
    }

    void fail(StoreFailure.Reason reason) {
        failure = Optional.of(new StoreFailure(reason, "told to fail"));
    }

    void breakDown() {
        fail(new IllegalStateException("a secret detail"));
    }

    void fail(RuntimeException why) {
        failure = Optional.of(why);
    }

    void applyDelay(Duration since) {
        delay = since;
    }

    void silence(Duration since) {
        silence = since;
    }

    /** Reads find nothing from now on, as before the cluster is formed. */
    void unform() {
        formed = false;
    }

    /** Listeners hear of no more entries, as at a node that has not applied them yet. */
    void fallBehind() {
        behind = true;
    }

    void members(StoreStatus.MemberStatus... group) {
        members = Optional.of(List.of(group));
    }

    void heal() {
        members = Optional.empty();
        behind = false;
        delay = Duration.ZERO;
        formed = true;
        failure = Optional.empty();
        silence = Duration.ZERO;
    }

    @Override
    public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
        return failure.<CompletableFuture<Receipt>>map(CompletableFuture::failedFuture)
                .orElseGet(() -> super.propose(proposal, deadline));
    }

    @Override
    public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
        if (behind && consistency instanceof Consistency.Local) {
            // a real replica answers at once; a listener must not wait for the store's thread, but none is called now
            return CompletableFuture.completedFuture(super.read(consistency, query).join());
        }
        return consistency instanceof Consistency.Local || failure.isEmpty()
                ? super.read(consistency, state -> query.apply(formed ? state : NOTHING))
                : CompletableFuture.failedFuture(failure.get());
    }

    @Override
    public Registration onApplied(Consumer<AppliedNotice> listener) {
        return super.onApplied(notice -> {
            if (!behind) {
                listener.accept(notice);
            }
        });
    }

    @Override
    public StoreStatus status() {
        StoreStatus s = super.status();
        return new StoreStatus(s.node(), s.leader(), s.leads(), s.term(), s.lastIndex(), s.appliedIndex(), silence,
                silence.plus(delay),
                s.auditSize(), s.chainDigest(), members.orElse(s.members()), s.levels(), s.fenced());
    }
}
