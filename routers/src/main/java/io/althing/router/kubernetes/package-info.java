/** Runs versions as workloads of Kubernetes, and splits their traffic by a Gateway API route or KServe's canary. */
@NullMarked
package io.althing.router.kubernetes;

import org.jspecify.annotations.NullMarked;
