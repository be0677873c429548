/** The comparison of a version's inputs and answers with a reference. */
@NullMarked
package io.althing.canary.drift;

import org.jspecify.annotations.NullMarked;
