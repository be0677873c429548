/**
 * Finds out that a version has got worse than its own past, for as long as it serves. Pure: times are arguments, in milliseconds since the epoch.
 * Memory is bounded. The fields of these classes are what an agent stores, unless they are transient. Read {@link io.althing.watch.VersionWatch} first.
 */
@NullMarked
package io.althing.watch;

import org.jspecify.annotations.NullMarked;
