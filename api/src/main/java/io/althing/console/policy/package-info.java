/** The pages that show, edit and check policies. */
@NullMarked
package io.althing.console.policy;

import org.jspecify.annotations.NullMarked;
