/** The kinds of refusals by noun, each with its wording. Rules name a kind and its facts, and only {@link Refusal#sentence} reads the wording. */
@NullMarked
package io.althing.registry.refusal;

import org.jspecify.annotations.NullMarked;
