/** Lists in pages, and single rows with their revisions. */
@NullMarked
package io.althing.resource.paging;

import org.jspecify.annotations.NullMarked;
