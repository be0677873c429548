/** The commands that upload, download and tidy files. */
@NullMarked
package io.althing.cli.artifact;

import org.jspecify.annotations.NullMarked;
