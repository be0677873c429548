/** What may be asked of the registry, by whom, and the events with which it answers. */
@NullMarked
package io.althing.registry.command;

import org.jspecify.annotations.NullMarked;
