/**
 * Claims jobs, in the order and within the limits of their queue, and forms batches.
 * <p>
 * A claim for a free slot counts as an attempt. A claim ahead of free slots sets
 * {@code ahead} until a heartbeat or step shows that the job has begun. Earlier
 * {@code crashes} stop counting after a step, since a workflow may outlive many nodes.
 * Limits also count the rows of {@code lingering_handler}, which are inserted by the
 * transaction that ends an attempt whose handler still runs. Only the first job of an
 * ordered key can be claimed, whatever its state, so order does not depend on the
 * promoter.
 * <p>
 * {@code Shortcuts} only choose where a claim of a limited queue looks. Limits and order
 * are decided under the locks, so a shortcut can delay a job but never start a wrong one.
 * The exception is the count for a total limit, which {@code RunningJobs} keeps exact.
 */
@NullMarked
package dev.workhorse.internal.worker.claim;

import org.jspecify.annotations.NullMarked;
