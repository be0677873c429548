package io.althing.console;

import io.althing.history.Postmortem;

/** What is known of a rollout, for those who want to learn from it. */
public record PostmortemPage(PageLayout layout, Postmortem known) {}
