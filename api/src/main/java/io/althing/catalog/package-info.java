/** Stages of versions, and searches of models and versions. Pure: it only reads a {@link io.althing.registry.RegistryState}. */
@NullMarked
package io.althing.catalog;

import org.jspecify.annotations.NullMarked;
