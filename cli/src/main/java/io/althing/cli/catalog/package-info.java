/** The commands for models, versions, aliases, feature sets and segments. */
@NullMarked
package io.althing.cli.catalog;

import org.jspecify.annotations.NullMarked;
