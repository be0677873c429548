package io.althing.answer;

import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A token of a node's file. */
public record FileToken(Sha256 sha256, String holder, Actor.Kind kind, List<Actor.Role> roles,
        Optional<Instant> expires, Optional<Instant> revokedAt, boolean ofThisRequest) {}
