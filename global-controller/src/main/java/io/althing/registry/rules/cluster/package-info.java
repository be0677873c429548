/** The cluster itself: members, time and tokens. */
@NullMarked
package io.althing.registry.rules.cluster;

import org.jspecify.annotations.NullMarked;
