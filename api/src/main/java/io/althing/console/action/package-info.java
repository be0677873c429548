/** Buttons and dialogs, each with a preview of what its command would do. */
@NullMarked
package io.althing.console.action;

import org.jspecify.annotations.NullMarked;
