/** A canary's counts, read from Prometheus. */
@NullMarked
package io.althing.telemetry.prometheus;

import org.jspecify.annotations.NullMarked;
