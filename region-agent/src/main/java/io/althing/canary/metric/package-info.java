/** What a metric is, how its values are counted, and the limits that it is held to. */
@NullMarked
package io.althing.canary.metric;

import org.jspecify.annotations.NullMarked;
