/**
 * Applies one action to all jobs that a search selects, in resumable steps.
 * {@code BulkCounts} stores the jobs in their order and previews the side effects, and
 * {@code BulkSteps} then changes them slice by slice.
 */
@NullMarked
package dev.workhorse.internal.operations.bulk;

import org.jspecify.annotations.NullMarked;
