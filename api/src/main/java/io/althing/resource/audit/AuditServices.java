package io.althing.resource.audit;

import io.althing.search.AuditSearch;

/**
 * What can be done with this node's audit log beside reading its files.
 *
 * @param search finds entries
 * @param archive keeps the oldest ones
 */
public record AuditServices(AuditSearch search, Archive archive) {}
