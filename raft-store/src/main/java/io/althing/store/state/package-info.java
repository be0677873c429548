/** The registry's rows, decoded and cached over the key-value state. */
@NullMarked
package io.althing.store.state;

import org.jspecify.annotations.NullMarked;
