/** The way of a write or a linearizable read through Raft. */
@NullMarked
package io.althing.raft.request;

import org.jspecify.annotations.NullMarked;
