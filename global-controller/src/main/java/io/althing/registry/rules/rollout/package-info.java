/** The way forward: requests, approvals, steps, and the regions' reports. */
@NullMarked
package io.althing.registry.rules.rollout;

import org.jspecify.annotations.NullMarked;
