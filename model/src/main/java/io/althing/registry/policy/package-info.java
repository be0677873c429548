/** The global policy and the regions' policies, as the registry stores and checks them. */
@NullMarked
package io.althing.registry.policy;

import org.jspecify.annotations.NullMarked;
