/**
 * What a simulation checks beside {@link io.althing.chaos.promise}: replicas, receipts, clocks, signatures and real traffic, and the exact
 * course of a rollout, which is known only for the simulation's policies. No check shares a rule with the code it watches.
 */
@NullMarked
package io.althing.chaos.sim.promise;

import org.jspecify.annotations.NullMarked;
