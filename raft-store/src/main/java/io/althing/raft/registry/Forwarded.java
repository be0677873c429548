package io.althing.raft.registry;

import io.althing.codec.ProposalCodec;
import io.althing.raft.formation.Member;
import io.althing.registry.Rejection;
import io.althing.registry.command.Bounds;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Actor.Role;
import java.util.List;
import java.util.Optional;

/** What another member sends on, judged before it enters the log: a node speaks for people, for itself and for its own region's agents.
 * For other agents it passes on heartbeats, and what their region signs. */
public final class Forwarded {
    private Forwarded() {}

    /** Why the leader must not take the bytes from that member; empty if it may. */
    public static Optional<String> objection(ProposalCodec codec, byte[] payload, Member sender) {
        Proposal proposal;
        try {
            proposal = codec.decode(payload).proposal();
        } catch (RuntimeException e) {
            return Optional.of("this node cannot read what " + sender.node() + " sent: " + e.getMessage());
        }
        if (!proposal.node().equals(sender.node())) {
            return Optional.of("node " + sender.node() + " sent a request that names node " + proposal.node());
        }
        if (!speaksFor(sender, proposal.actor()) && !passesOn(proposal)) {
            return Optional.of("node " + sender.node() + " of region " + sender.region() + " cannot speak for '"
                    + proposal.actor().id() + "': it speaks for people, services, itself and its own region's agents");
        }
        return Bounds.refusal(proposal).map(Rejection::detail);
    }

    private static boolean passesOn(Proposal proposal) {
        return proposal.actor().kind() == Actor.Kind.AGENT && proposal.actor().roles().equals(List.of(Role.AGENT))
                && (proposal.command() instanceof Command.SendHeartbeat
                        || SignedStatement.signature(proposal.command()).isPresent());
    }

    private static boolean speaksFor(Member sender, Actor actor) {
        if (actor.region().isPresent()) {
            return actor.region().get().equals(sender.region());
        }
        boolean machine = switch (actor.kind()) {
            case AGENT, NODE, CONTROLLER -> true;
            case PERSON, SERVICE, ANONYMOUS -> actor.has(Role.AGENT) || actor.has(Role.NODE)
                    || actor.has(Role.CONTROLLER);
        };
        return !machine || actor.id().equals("node-" + sender.node())
                || actor.id().equals("controller@" + sender.node());
    }
}
