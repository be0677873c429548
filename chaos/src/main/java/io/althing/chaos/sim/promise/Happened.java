package io.althing.chaos.sim.promise;

import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.store.Applier;
import io.althing.store.Receipt;
import java.time.Instant;
import java.util.List;

/** One entry of the log and what it came to, as the first replica that applied it had it. */
record Happened(long index, Instant stamp, Proposal proposal, Applier.Result result) {
    Command command() {
        return proposal.command();
    }

    Receipt receipt() {
        return result.receipt();
    }

    /** What it brought about; nothing for a refusal or a repetition. */
    List<Event> events() {
        return result.outcome() instanceof Outcome.Accepted accepted ? accepted.events() : List.of();
    }

    @Override
    public String toString() {
        return command().getClass().getSimpleName() + " '" + proposal.requestId() + "' at index " + index;
    }
}
