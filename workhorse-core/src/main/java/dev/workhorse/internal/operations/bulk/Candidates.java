package dev.workhorse.internal.operations.bulk;

import org.jspecify.annotations.Nullable;

/**
 * The jobs among which a bulk action selects.
 *
 * @param queue the queue that is searched, {@code null} for any
 * @param jobs supplies them
 */
record Candidates(@Nullable String queue, JobSource jobs) {
}
