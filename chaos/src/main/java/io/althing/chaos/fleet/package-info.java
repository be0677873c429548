/** {@code bench fleet}: what many models cost in one region. */
@NullMarked
package io.althing.chaos.fleet;

import org.jspecify.annotations.NullMarked;
