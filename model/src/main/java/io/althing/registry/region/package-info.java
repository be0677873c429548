/** What a region and its agents tell the registry about themselves. */
@NullMarked
package io.althing.registry.region;

import org.jspecify.annotations.NullMarked;
