/** The pages of a model and its versions. */
@NullMarked
package io.althing.console.model;

import org.jspecify.annotations.NullMarked;
