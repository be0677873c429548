package io.althing.registry.access;

import io.althing.registry.values.Sha256;
import java.time.Instant;

/** A token that the registry did not issue, and that nodes and agents refuse although their files have it. */
public record RevokedToken(Sha256 sha256, String holder, Instant revokedAt) {}
