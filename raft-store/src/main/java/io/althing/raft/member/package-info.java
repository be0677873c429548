/** The cluster's members: links to them, changes of membership, and their clocks. */
@NullMarked
package io.althing.raft.member;

import org.jspecify.annotations.NullMarked;
