/** A running step: its evidence, its clock, and what is kept of it over a restart. */
@NullMarked
package io.althing.agent.analysis;

import org.jspecify.annotations.NullMarked;
