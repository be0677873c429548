package io.althing.resource;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.althing.security.TokenEntry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the revocations after which only an edit of the nodes' files would help. */
final class LastTokens {
    /** Whose token the nodes show each other. */
    private static final String NODES = "nodes";

    private final List<Valid> valid;

    private record Valid(Sha256 sha256, Actor actor, Optional<Instant> expires) {}

    LastTokens(RegistryState state, List<TokenEntry> inFile, Instant now) {
        Stream<Valid> issued = state.all(Table.TOKENS, "").stream()
                .map(token -> new Valid(token.sha256(), token.actor(), token.expires()));
        Stream<Valid> filed = inFile.stream()
                .filter(entry -> state.get(Table.REVOKED_TOKENS, entry.sha256().value()).isEmpty())
                .map(entry -> new Valid(entry.sha256(), entry.actor(), entry.expires()));
        this.valid = Stream.concat(issued, filed).filter(token -> token.expires().map(now::isBefore).orElse(true))
                .toList();
    }

    /**
     * Why the cluster cannot do without the token; empty if it can.
     *
     * @param own whether the caller uses this token; any other caller stays an admin
     */
    Optional<String> needed(Sha256 digest, boolean own) {
        List<Actor> others = valid.stream().filter(token -> !token.sha256().equals(digest)).map(Valid::actor).toList();
        if (own && others.stream().noneMatch(actor -> actor.has(Actor.Role.ADMIN) && actor.limits().isEmpty())) {
            return Optional.of("this is the last token of an admin; first issue another, as with"
                    + " `althing token issue NAME --role admin`");
        }
        return valid.stream().filter(token -> token.sha256().equals(digest)).map(Valid::actor)
                .filter(actor -> actor.kind() == Actor.Kind.AGENT || actor.id().equals(NODES))
                .filter(actor -> !others.contains(actor)).findFirst()
                .map(actor -> "this is the only token of '" + actor.id() + "', without which "
                        + actor.region().map(region -> "no rollout or rollback reaches " + region)
                                .orElse("nodes copy no files and cosign nothing")
                        + "; first add its successor (docs/operate/secrets.md#replace-an-initial-token)");
    }
}
