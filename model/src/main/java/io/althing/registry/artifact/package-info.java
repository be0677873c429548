/** A version's files, and the inputs and outputs that it declares. */
@NullMarked
package io.althing.registry.artifact;

import org.jspecify.annotations.NullMarked;
