/**
 * Applies one action to all jobs that a search selects, in resumable steps.
 */
@NullMarked
package dev.workhorse.internal.operations.bulk;

import org.jspecify.annotations.NullMarked;
