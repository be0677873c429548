package io.althing.codec;

import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import java.util.Optional;

/** A proposal with its command still as bytes: what lies in the log. */
record Envelope(String requestId, Actor actor, NodeId node, Optional<Long> expectedRevision, Blob command,
        Optional<Sha256> token) {}
