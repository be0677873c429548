/** The application of committed entries to the replicated state machine. */
@NullMarked
package io.althing.raft.machine;

import org.jspecify.annotations.NullMarked;
