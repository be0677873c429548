/** Models, versions, aliases, files and segments. */
@NullMarked
package io.althing.registry.rules.catalog;

import org.jspecify.annotations.NullMarked;
