package io.althing.chaos.promise;

import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;

/** A command that was refused, and why. */
public record Refusal(Actor actor, Command command, Rejection why, RegistryState state) {
    /** Whether this is the rule by which it is not possible now. */
    boolean is(String rule) {
        return why instanceof Rejection.NotNow no && no.rule().equals(rule);
    }
}
