/** What the agent needs from outside, and what its parts share. */
@NullMarked
package io.althing.agent.port;

import org.jspecify.annotations.NullMarked;
