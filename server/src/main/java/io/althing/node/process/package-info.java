/** What a node's and an agent's processes share: start, data directory, logs and end. */
@NullMarked
package io.althing.node.process;

import org.jspecify.annotations.NullMarked;
