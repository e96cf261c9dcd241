package dev.workhorse.internal.operations.capacity;

import dev.workhorse.internal.view.QueueTuning;

/**
 * The slots and limits of a queue on all live nodes.
 *
 * @param busySlots the slots that running jobs and lingering handlers occupy
 * @param totalSlots the slots of all nodes, whatever the queue's total concurrency
 * @param runsBatches whether fewer slots may be busy, because a batch takes only one
 * @param limits the configured limits, and an operator's override
 */
public record QueueCapacity(long busySlots, long totalSlots, boolean runsBatches, QueueTuning limits) {
}
