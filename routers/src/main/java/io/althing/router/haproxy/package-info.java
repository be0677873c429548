/** Keeps the splits in a map of each HAProxy, and reads their logs. */
@NullMarked
package io.althing.router.haproxy;

import org.jspecify.annotations.NullMarked;
