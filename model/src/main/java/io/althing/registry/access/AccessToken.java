package io.althing.registry.access;

import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A token that every node knows, and what its holder may do.
 *
 * @param sha256 of the token's UTF-8 bytes; the token itself is kept nowhere
 * @param limits to what the roles are limited; empty if they hold everywhere
 * @param expires from when on it is refused; empty if never
 */
public record AccessToken(Sha256 sha256, String holder, Actor.Kind kind, List<Actor.Role> roles,
        Optional<Actor.Limits> limits, Optional<Instant> expires, Instant issuedAt, long revision) {
    public AccessToken {
        roles = List.copyOf(roles);
    }

    /** Whether the token was issued to this caller, with these rights. */
    public boolean standsFor(Actor caller) {
        return caller.equals(caller.onBehalfOf().map(actor()::actingFor).orElseGet(this::actor));
    }

    /** Who a request with this token comes from. */
    public Actor actor() {
        return new Actor(holder, kind, Optional.empty(), roles, "token", Optional.empty(), limits);
    }
}
