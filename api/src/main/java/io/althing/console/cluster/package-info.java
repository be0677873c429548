/** The page of nodes and agents. */
@NullMarked
package io.althing.console.cluster;

import org.jspecify.annotations.NullMarked;
