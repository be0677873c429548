/**
 * Makes a region's gateways one: each agent reads what the others' gateways observed and which labels they got, and counts it as its own. Only
 * {@link io.althing.pool.PoolLink} and {@link io.althing.pool.PoolPage} use the network. Read {@link io.althing.pool.Pool} first.
 */
@NullMarked
package io.althing.pool;

import org.jspecify.annotations.NullMarked;
