package io.althing.security;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.access.AgentPass;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Actor;
import io.althing.registry.values.SignatureCheck;
import io.althing.store.Consistency;
import io.althing.store.Read;
import io.althing.store.RegistryStore;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Knows the agents of all regions by their {@link AgentPass}, so that one whose node is down can use this one. Any thread: a node's local reads answer at once. */
public record AgentPasses(RegistryStore store, SignatureCheck check, InstantSource clock) implements Authenticator {
    @Override
    public Judgement authenticate(Optional<String> authorization) {
        return authorization.flatMap(BearerToken::in).flatMap(AgentPass::in).map(this::judge)
                .orElse(Judgement.Refused.UNKNOWN);
    }

    private Judgement judge(AgentPass pass) {
        if (clock.instant().getEpochSecond() >= pass.expires()) {
            return new Judgement.Refused("this pass of an agent has expired; check the clocks of agent and node");
        }
        boolean signed = store.read(new Consistency.Local(), state -> signed(state, pass)).thenApply(Read::value)
                .exceptionally(_ -> false).getNow(false);
        return signed
                ? new Judgement.Known(new Actor("agent-" + pass.region(), Actor.Kind.AGENT, Optional.of(pass.region()),
                        List.of(Actor.Role.AGENT), "region-key", Optional.empty()))
                : new Judgement.Refused("this pass of an agent is not signed with a key that its region has here");
    }

    private boolean signed(RegistryState state, AgentPass pass) {
        String statement = pass.statement(state.get(Table.GENESIS, Table.ONLY).map(Genesis::clusterId).orElse(""));
        return state.get(Table.REGIONS, pass.region().value()).stream().flatMap(region -> region.publicKeys().stream())
                .anyMatch(key -> check.verifies(key, statement, pass.signature()));
    }
}
