/** The ordered key-value interface under the registry, and the layout of its keys. */
@NullMarked
package io.althing.store.kv;

import org.jspecify.annotations.NullMarked;
