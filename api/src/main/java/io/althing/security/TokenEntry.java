package io.althing.security;

import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One line of a token file: who holds the token with this digest.
 *
 * @param sha256 of the token's UTF-8 bytes; the token itself is kept nowhere
 * @param region empty for people and services
 * @param expires from when on it is refused; empty if never
 */
public record TokenEntry(Sha256 sha256, String id, Actor.Kind kind, Optional<Region> region, List<Actor.Role> roles,
        Optional<Instant> expires) {
    public TokenEntry {
        roles = List.copyOf(roles);
    }

    /** A token that does not expire. */
    public TokenEntry(Sha256 sha256, String id, Actor.Kind kind, Optional<Region> region, List<Actor.Role> roles) {
        this(sha256, id, kind, region, roles, Optional.empty());
    }

    /** Who a request with this token comes from. */
    public Actor actor() {
        return new Actor(id, kind, region, roles, "token", Optional.empty());
    }

    /** The digest under which a token is listed. */
    public static Sha256 digest(String token) {
        return Sha256.of(token);
    }
}
