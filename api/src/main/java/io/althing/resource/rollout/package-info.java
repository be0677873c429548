/** The operations on rollouts, votes, freezes, alarms, policies and regions. */
@NullMarked
package io.althing.resource.rollout;

import org.jspecify.annotations.NullMarked;
