/** A node's keys and certificates, and whom it trusts. */
@NullMarked
package io.althing.node.trust;

import org.jspecify.annotations.NullMarked;
