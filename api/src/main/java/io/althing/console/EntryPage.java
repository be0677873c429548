package io.althing.console;

import io.althing.history.Happened;

/** One entry of the audit log, whole, with a proof that the browser checks. */
public record EntryPage(PageLayout layout, Happened entry, String json) {}
