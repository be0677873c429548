/** Where a node keeps its Raft log and its vote. */
@NullMarked
package io.althing.raft.log;

import org.jspecify.annotations.NullMarked;
