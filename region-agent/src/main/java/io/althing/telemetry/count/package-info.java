/** The counters of one arm of a canary. */
@NullMarked
package io.althing.telemetry.count;

import org.jspecify.annotations.NullMarked;
