/** Models with their aliases, tags and files. */
@NullMarked
package io.althing.registry.catalog;

import org.jspecify.annotations.NullMarked;
