package io.althing.console;

/**
 * The page for an address at which there is nothing.
 *
 * @param fault what is wrong with the address; empty if it could name something
 */
public record Nothing(PageLayout layout, String fault) {}
