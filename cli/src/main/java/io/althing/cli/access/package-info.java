/** The commands for tokens and contexts. */
@NullMarked
package io.althing.cli.access;

import org.jspecify.annotations.NullMarked;
