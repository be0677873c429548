/** The pages of the audit log. */
@NullMarked
package io.althing.console.audit;

import org.jspecify.annotations.NullMarked;
