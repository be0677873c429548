/** Sorts the tests of all modules into quick and long ones. It is on the class path of tests alone. */
@NullMarked
package io.althing.stages;

import org.jspecify.annotations.NullMarked;
