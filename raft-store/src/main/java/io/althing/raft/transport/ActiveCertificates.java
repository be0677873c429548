package io.althing.raft.transport;

import java.time.Instant;

/**
 * What a node shows its peers and whom it trusts, as of its last successful reading.
 *
 * @param serial the certificate's serial number, hexadecimal
 * @param ends when the certificate ends, or an intermediate one if that is sooner
 * @param authorities how many authorities are trusted; two while one follows another
 * @param authoritiesEnd when the first of them ends
 */
public record ActiveCertificates(String serial, Instant ends, int authorities, Instant authoritiesEnd) {}
