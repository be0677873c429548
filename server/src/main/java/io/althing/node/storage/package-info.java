/** A node's disks and buckets. */
@NullMarked
package io.althing.node.storage;

import org.jspecify.annotations.NullMarked;
