/** The commands that start, watch, freeze and roll back rollouts. */
@NullMarked
package io.althing.cli.rollout;

import org.jspecify.annotations.NullMarked;
