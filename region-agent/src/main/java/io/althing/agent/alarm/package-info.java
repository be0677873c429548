/** Keeps the watches of the region's versions, and tells the registry of their alarms. It has its own thread, so it holds up no rollback. */
@NullMarked
package io.althing.agent.alarm;

import org.jspecify.annotations.NullMarked;
