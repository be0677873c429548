package io.althing.registry.access;

/**
 * How far a webhook's receiver has been told.
 *
 * @param next the first audit entry that it was not told of
 */
public record Delivery(String webhook, long next) {}
