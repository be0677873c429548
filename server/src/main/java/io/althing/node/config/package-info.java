/** The configuration files of nodes and agents. */
@NullMarked
package io.althing.node.config;

import org.jspecify.annotations.NullMarked;
