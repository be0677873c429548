/** Withdrawing a version, the votes on it, and the targets and states that follow. */
@NullMarked
package io.althing.registry.rules.rollback;

import org.jspecify.annotations.NullMarked;
