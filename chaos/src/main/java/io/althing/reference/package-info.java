/** Writes the generated parts of docs/reference from the product's own descriptions. */
@NullMarked
package io.althing.reference;

import org.jspecify.annotations.NullMarked;
