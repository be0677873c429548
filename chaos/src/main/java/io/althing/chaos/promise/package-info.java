/**
 * What must hold for the log's events and the state they lead to. Simulation and fuzzer show every command to a
 * {@link io.althing.chaos.promise.Watch}. A drill's history has neither state nor policies, so its checks use
 * {@link io.althing.chaos.promise.RollbackTally} and {@link io.althing.chaos.promise.PolicyTally} alone.
 */
@NullMarked
package io.althing.chaos.promise;

import org.jspecify.annotations.NullMarked;
