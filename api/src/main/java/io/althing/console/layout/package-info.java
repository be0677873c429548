/** What all pages share: the frame, searches, and lines of the audit log. */
@NullMarked
package io.althing.console.layout;

import org.jspecify.annotations.NullMarked;
