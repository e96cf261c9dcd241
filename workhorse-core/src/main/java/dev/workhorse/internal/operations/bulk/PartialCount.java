package dev.workhorse.internal.operations.bulk;

import dev.workhorse.operations.BulkProgress;

/**
 * The count of a bulk action after one request.
 *
 * @param action the action with the jobs that were counted so far
 * @param finished whether the count is complete
 */
public record PartialCount(BulkProgress action, boolean finished) {
}
