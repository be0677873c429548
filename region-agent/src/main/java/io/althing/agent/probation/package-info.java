/** The judgement of a version that serves all users without having passed a canary. */
@NullMarked
package io.althing.agent.probation;

import org.jspecify.annotations.NullMarked;
