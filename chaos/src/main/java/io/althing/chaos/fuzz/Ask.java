package io.althing.chaos.fuzz;

import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;
import java.util.Optional;

/**
 * What somebody wants of the registry.
 *
 * @param revision the revision the caller names, if any
 */
record Ask(Actor actor, Optional<Long> revision, Command command) {
    static Ask of(Actor actor, Command command) {
        return new Ask(actor, Optional.empty(), command);
    }
}
