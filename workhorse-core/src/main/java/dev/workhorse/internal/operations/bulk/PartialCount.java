package dev.workhorse.internal.operations.bulk;

import dev.workhorse.operations.BulkProgress;
import org.jspecify.annotations.Nullable;

/**
 * What one request has counted of a bulk action.
 *
 * @param action the action with the jobs that were counted so far
 * @param next where the next request continues, {@code null} if the count is complete
 */
public record PartialCount(BulkProgress action, @Nullable String next) {
}
