/** A way in for controllers that move the traffic themselves, such as Argo Rollouts and Flagger: they ask whether a version may have a weight. */
@NullMarked
package io.althing.router.verdict;

import org.jspecify.annotations.NullMarked;
