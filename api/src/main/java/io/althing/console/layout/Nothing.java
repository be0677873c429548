package io.althing.console.layout;

import java.util.Optional;

/**
 * The page for an address at which there is nothing.
 *
 * @param fault what is wrong with the address; empty if it could name something
 * @param fate what became of the model or version that had this address
 */
public record Nothing(PageLayout layout, String fault, Optional<StoryLine.Link> fate) {}
