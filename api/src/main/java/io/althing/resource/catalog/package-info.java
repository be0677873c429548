/** The operations on models, versions, aliases, tags and segments. */
@NullMarked
package io.althing.resource.catalog;

import org.jspecify.annotations.NullMarked;
