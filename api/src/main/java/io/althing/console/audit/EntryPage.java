package io.althing.console.audit;

import io.althing.console.layout.PageLayout;
import io.althing.console.layout.StoryLine;

/** One entry of the audit log, whole, with a proof that the browser checks. */
public record EntryPage(PageLayout layout, StoryLine line, String json) {}
