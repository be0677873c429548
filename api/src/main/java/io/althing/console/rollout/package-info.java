/** The pages of rollouts, freezes and postmortems. */
@NullMarked
package io.althing.console.rollout;

import org.jspecify.annotations.NullMarked;
