/**
 * Renews the leases of running attempts, and recovers the jobs of nodes that have died.
 */
@NullMarked
package dev.workhorse.internal.worker.lease;

import org.jspecify.annotations.NullMarked;
