/** What several commands print or ask of the cluster. */
@NullMarked
package io.althing.cli.view;

import org.jspecify.annotations.NullMarked;
