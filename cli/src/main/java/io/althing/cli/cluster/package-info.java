/** The commands that make and change a cluster, its regions and its certificates. */
@NullMarked
package io.althing.cli.cluster;

import org.jspecify.annotations.NullMarked;
