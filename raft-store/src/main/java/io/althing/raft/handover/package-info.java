/** How a cluster takes its data from one release's rules to the next, before Raft starts. docs/operate/upgrades.md says why it is safe. */
@NullMarked
package io.althing.raft.handover;

import org.jspecify.annotations.NullMarked;
