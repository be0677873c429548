/** The operations on the cluster: members, replicas, health and metrics. */
@NullMarked
package io.althing.resource.cluster;

import org.jspecify.annotations.NullMarked;
