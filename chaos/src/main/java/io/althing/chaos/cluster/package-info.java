/**
 * Real node processes on this machine for benchmarks and drills: their files, how they are started and ended, and how they are asked from outside.
 */
@NullMarked
package io.althing.chaos.cluster;

import org.jspecify.annotations.NullMarked;
