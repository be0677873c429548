/** Names, ids and digests that check themselves, and the annotations that bound a stored record's fields. */
@NullMarked
package io.althing.registry.values;

import org.jspecify.annotations.NullMarked;
