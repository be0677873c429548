/**
 * Random, hostile and plausible commands for the state machine and for real regions over HTTP. {@link io.althing.chaos.fuzz.FuzzStory} asks for
 * what would make sense now, {@link io.althing.chaos.fuzz.Tampering} changes fields of it, and every {@link io.althing.chaos.promise.Promise}
 * is read off the state after each command.
 */
@NullMarked
package io.althing.chaos.fuzz;

import org.jspecify.annotations.NullMarked;
