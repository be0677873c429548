/** Regions and their agents come and go. */
@NullMarked
package io.althing.registry.rules.region;

import org.jspecify.annotations.NullMarked;
