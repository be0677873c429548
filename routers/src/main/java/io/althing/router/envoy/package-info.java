/** Serves routes and clusters to Envoys, and reads their access logs. */
@NullMarked
package io.althing.router.envoy;

import org.jspecify.annotations.NullMarked;
