package io.althing.answer;

import io.althing.registry.access.AccessToken;
import java.time.Instant;
import java.util.Optional;

/**
 * A token that the registry issued.
 *
 * @param ofThisRequest true if the request was made with it; else empty
 */
public record TokenStatus(@Inline AccessToken row, Optional<Instant> lastUsedHere, Optional<Boolean> ofThisRequest) {}
