/** What every rule works with: the proposal, the events so far, and reading rollouts, targets and regions. */
@NullMarked
package io.althing.registry.rules.core;

import org.jspecify.annotations.NullMarked;
