/** The commands that check, propose and follow policies. */
@NullMarked
package io.althing.cli.policy;

import org.jspecify.annotations.NullMarked;
