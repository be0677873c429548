/** Policies: their checks, the agreement on them, and which one a rollout goes by. */
@NullMarked
package io.althing.registry.rules.policy;

import org.jspecify.annotations.NullMarked;
