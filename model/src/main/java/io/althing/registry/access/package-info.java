/** Tokens, the agents' passes and webhooks' subscriptions. */
@NullMarked
package io.althing.registry.access;

import org.jspecify.annotations.NullMarked;
