/** The betting processes whose wealth is the evidence against a version. */
@NullMarked
package io.althing.canary.bet;

import org.jspecify.annotations.NullMarked;
