package io.althing.security;

import io.althing.registry.Table;
import io.althing.registry.access.RevokedToken;
import io.althing.registry.values.Sha256;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** The tokens of a node's file, without those that the registry has revoked. They need no quorum, so that they work during an outage. Any thread. */
public final class RevocableTokens implements Authenticator, AutoCloseable {
    /** A node that is further behind catches up before it takes a change. */
    private static final Duration BEHIND = Duration.ofSeconds(1);
    private static final Duration CATCHING_UP = Duration.ofSeconds(2);

    private final Authenticator file;
    private final RegistryStore store;
    private final RegistryStore.Registration registration;
    private volatile Set<Sha256> revoked = Set.of();

    /** Follows the store until it is closed. */
    public RevocableTokens(Authenticator file, RegistryStore store) {
        this.file = file;
        this.store = store;
        this.registration = store.onApplied(notice -> {
            if (notice.changed().contains(Table.REVOKED_TOKENS)) {
                read();
            }
        });
        read();
    }

    /** Synchronized, so that an older answer never replaces a newer one; local reads answer at once. */
    private synchronized void read() {
        var _ = store.read(new Consistency.Local(), state -> state.all(Table.REVOKED_TOKENS, "")).thenAccept(
                read -> revoked = read.value().stream().map(RevokedToken::sha256).collect(Collectors.toSet()));
    }

    @Override
    public Judgement authenticate(Optional<String> authorization) {
        Judgement found = file.authenticate(authorization);
        if (!(found instanceof Judgement.Known known)) {
            return found;
        }
        Optional<Sha256> digest = authorization.flatMap(BearerToken::in).map(TokenEntry::digest);
        if (digest.isEmpty()) {
            return found;
        }
        return revoked.contains(digest.get())
                ? Judgement.Refused.ofFile(known.actor())
                : new Judgement.Known(known.actor(), Optional.empty(), digest);
    }

    @Override
    public Optional<CompletionStage<Void>> confirmation(String authorization) {
        StoreStatus status = store.status();
        boolean behind = status.leader().isPresent() && status.leaderSilence().compareTo(BEHIND) <= 0
                && status.age().compareTo(BEHIND) > 0;
        return behind && file.authenticate(Optional.of(authorization)) instanceof Judgement.Known
                ? Optional.of(store.read(new Consistency.Linearizable(CATCHING_UP), _ -> true).handle((_, _) -> true)
                        .thenRun(this::read))
                : Optional.empty();
    }

    @Override
    public List<TokenEntry> inFile() {
        return file.inFile();
    }

    @Override
    public void refresh() {
        file.refresh();
    }

    @Override
    public void close() {
        registration.close();
    }
}
