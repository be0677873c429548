package io.althing.chaos.fuzz;

import io.althing.registry.command.Proposal;
import io.althing.store.LogRecord;

/** A request as it stands in the log. */
record Sent(Proposal proposal, LogRecord record) {
    private static final int MOST = 300;

    /** For people: who asked for what. */
    @Override
    public String toString() {
        String text = record.index() + " " + proposal.actor().id()
                + proposal.actor().onBehalfOf().map(person -> " for " + person).orElse("") + " '" + proposal.requestId()
                + "'" + proposal.expectedRevision().map(revision -> " at revision " + revision).orElse("") + ": "
                + proposal.command();
        String line = text.replace("\n", "\\n").replace("\0", "\\0");
        return line.length() <= MOST ? line : line.substring(0, MOST) + "… (" + line.length() + " characters)";
    }
}
