/** A version's standing in a region, and where a rollback leads. */
@NullMarked
package io.althing.registry.rules.standing;

import org.jspecify.annotations.NullMarked;
