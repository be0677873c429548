package io.althing.console;

/** One entry of the audit log, whole, with a proof that the browser checks. */
public record EntryPage(PageLayout layout, StoryLine line, String json) {}
