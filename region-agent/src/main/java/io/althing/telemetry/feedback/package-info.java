/** The join of labels and feedback with the requests that they judge. */
@NullMarked
package io.althing.telemetry.feedback;

import org.jspecify.annotations.NullMarked;
