package io.althing.security;

import io.althing.registry.Table;
import io.althing.registry.access.AccessToken;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The tokens that the registry holds, as this node has applied them. A node cut off from the others cannot learn that one was revoked, so it
 * accepts them for an hour. Any thread.
 */
public final class ClusterTokens implements Authenticator, AutoCloseable {
    /** How long a node without the others believes what it knew. */
    static final Duration ALONE = Duration.ofHours(1);
    /** After a longer silence of the leader, a token that is unknown here may be new. */
    private static final Duration USUAL_SILENCE = Duration.ofSeconds(5);

    private final RegistryStore store;
    private final InstantSource clock;
    private final RegistryStore.Registration registration;
    private final Map<Sha256, Instant> used = new ConcurrentHashMap<>();
    private volatile Map<Sha256, AccessToken> tokens = Map.of();
    private volatile Contact contact = Contact.LOST;
    /** When this node last followed a leader, without a long gap since it had caught up. */
    private volatile Instant upToDate = Instant.EPOCH;
    private final AtomicBoolean catchingUp = new AtomicBoolean();

    /** With a leader. */
    private enum Contact {
        PRESENT, INTERRUPTED, LOST
    }

    /** Follows the store until it is closed. */
    public ClusterTokens(RegistryStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.registration = store.onApplied(notice -> {
            if (notice.changed().contains(Table.TOKENS)) {
                read();
            }
        });
        read();
        catchUp();
    }

    /** Synchronized, so that an older answer never replaces a newer one; local reads answer at once. */
    private synchronized void read() {
        var _ = store.read(new Consistency.Local(), state -> state.all(Table.TOKENS, "")).thenAccept(read -> {
            tokens = read.value().stream().collect(Collectors.toMap(AccessToken::sha256, Function.identity()));
            used.keySet().retainAll(tokens.keySet());
        });
    }

    @Override
    public Judgement authenticate(Optional<String> authorization) {
        if (authorization.isEmpty()) {
            return new Judgement.Known(Actor.anonymous());
        }
        Optional<AccessToken> known = BearerToken.in(authorization.get()).map(TokenEntry::digest)
                .flatMap(digest -> Optional.ofNullable(tokens.get(digest)).or(() -> justIssued(digest)));
        Contact present = contact == Contact.PRESENT ? Contact.PRESENT : measure();
        if (known.isEmpty()) {
            return present == Contact.PRESENT && isUpToDate(clock.instant())
                    ? Judgement.Refused.UNKNOWN
                    : Judgement.Undecided.UNKNOWN;
        }
        AccessToken token = known.get();
        Instant now = clock.instant();
        if (token.expires().filter(end -> !now.isBefore(end)).isPresent()) {
            return new Judgement.Refused("this token of '" + token.holder() + "' expired at " + token.expires().get()
                    + "; ask for a new one");
        }
        var holder = new Judgement.Known(token.actor(), Optional.of(token.sha256()));
        if (present == Contact.LOST) {
            return new Judgement.Undecided("this node has not heard a leader for an hour"
                    + ", so it cannot tell whether this token was revoked; ask another region, or use a token of"
                    + " tokens.json", Optional.of(holder));
        }
        used.put(token.sha256(), now);
        return holder;
    }

    /** The answer to the request that issued a token can leave before the listeners are told of it. */
    private Optional<AccessToken> justIssued(Sha256 digest) {
        return store.read(new Consistency.Local(), state -> state.get(Table.TOKENS, digest.value()))
                .thenApply(read -> read.value()).exceptionally(stopped -> Optional.empty()).getNow(Optional.empty());
    }

    @Override
    public Optional<Instant> lastUse(Sha256 token) {
        return Optional.ofNullable(used.get(token));
    }

    @Override
    public void refresh() {
        contact = measure();
        Instant now = clock.instant();
        if (!isUpToDate(now)) {
            catchUp();
        } else if (contact == Contact.PRESENT) {
            upToDate = now;
        }
    }

    private boolean isUpToDate(Instant now) {
        return Duration.between(upToDate, now).abs().compareTo(USUAL_SILENCE) <= 0;
    }

    /** A leader is heard long before its log has arrived; a linearizable read ends only then. */
    private void catchUp() {
        if (store.status().leader().isPresent() && catchingUp.compareAndSet(false, true)) {
            var _ = store.read(new Consistency.Linearizable(USUAL_SILENCE), state -> true)
                    .thenRun(() -> upToDate = clock.instant()).whenComplete((done, failure) -> catchingUp.set(false));
        }
    }

    /** The store counts the leader's silence from the node's start at most. */
    private Contact measure() {
        StoreStatus status = store.status();
        if (status.leader().isPresent() && status.age().compareTo(USUAL_SILENCE) <= 0) {
            return Contact.PRESENT;
        }
        return status.age().compareTo(ALONE) <= 0 ? Contact.INTERRUPTED : Contact.LOST;
    }

    @Override
    public void close() {
        registration.close();
    }
}
