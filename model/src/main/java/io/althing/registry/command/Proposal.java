package io.althing.registry.command;

import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import java.util.Optional;

/**
 * One request to change the registry, as it is written to the log.
 *
 * @param requestId chosen by the caller; the same id from the same caller is answered with the first result
 * @param node the node that received it
 * @param expectedRevision the revision the caller saw, for compare-and-set
 * @param token the digest of the caller's token, if the registry issued it; the proposal holds only while the token does
 */
public record Proposal(String requestId, Actor actor, NodeId node, Optional<Long> expectedRevision, Command command,
        Optional<Sha256> token) {
    /** A proposal of a caller for whom the node vouches. */
    public Proposal(String requestId, Actor actor, NodeId node, Optional<Long> expectedRevision, Command command) {
        this(requestId, actor, node, expectedRevision, command, Optional.empty());
    }

    /** @throws IllegalArgumentException if the request id is blank or longer than 128 characters */
    public Proposal {
        if (requestId.isBlank() || requestId.length() > 128) {
            throw new IllegalArgumentException("a request id must have 1 to 128 characters");
        }
    }
}
