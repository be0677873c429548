/** The meters of the gateway's traffic. */
@NullMarked
package io.althing.telemetry.meter;

import org.jspecify.annotations.NullMarked;
