package io.althing.codec;

import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Optional;

/** Proposals as the bytes of the log, see {@code commands.proto}. Deterministic, strict, safe for any thread. */
public class ProposalCodec {
    private final ProtoMapper<Envelope> envelopes = new ProtoMapper<>(Envelope.class, CommandSchema.ENVELOPE);
    private final ProtoMapper<Command> commands = new ProtoMapper<>(Command.class, CommandSchema.COMMAND);

    /**
     * A proposal and what identifies its content.
     *
     * @param body SHA-256 over the command's bytes and the expected revision: equal for repetitions, whichever node took them
     */
    public record Decoded(Proposal proposal, Sha256 body) {
        /** A copy whose content includes the person a service acts for: another person's request is another request. */
        public Decoded ofPerson() {
            return proposal.actor().onBehalfOf()
                    .map(person -> new Decoded(proposal, Sha256.of(body + " for " + person))).orElse(this);
        }
    }

    public byte[] encode(Proposal proposal) {
        return envelopes.encode(new Envelope(proposal.requestId(), proposal.actor(), proposal.node(),
                proposal.expectedRevision(), Blob.of(commands.encode(proposal.command())), proposal.token()));
    }

    /**
     * Reads a proposal.
     *
     * @throws UnknownCommand if it holds a command of a later version: the node must halt
     * @throws MalformedMessage if the bytes are no proposal
     */
    public Decoded decode(byte[] bytes) {
        Envelope envelope = envelopes.decode(bytes);
        byte[] command = envelope.command().bytes();
        var proposal = new Proposal(envelope.requestId(), envelope.actor(), envelope.node(),
                envelope.expectedRevision(), commands.decode(command), envelope.token());
        return new Decoded(proposal, body(command, envelope.expectedRevision()));
    }

    private static Sha256 body(byte[] command, Optional<Long> expectedRevision) {
        MessageDigest content = Sha256.begin();
        content.update(command);
        expectedRevision.ifPresent(revision -> content
                .update(ByteBuffer.allocate(1 + Long.BYTES).put((byte) 1).putLong(revision).flip()));
        return Sha256.of(content);
    }
}
