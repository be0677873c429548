/** The operations that upload and download files. */
@NullMarked
package io.althing.resource.artifact;

import org.jspecify.annotations.NullMarked;
