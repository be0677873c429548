/** The commands that back up, restore and recover. */
@NullMarked
package io.althing.cli.backup;

import org.jspecify.annotations.NullMarked;
