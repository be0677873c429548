/** What keeps a region from its next step. */
@NullMarked
package io.althing.registry.rules.gate;

import org.jspecify.annotations.NullMarked;
