/**
 * Reconstructs where a job has spent its time, from data that is stored for other
 * purposes.
 * <p>
 * Failures and postponements add their times to the event that they write anyway, and a
 * suspension already stores the claim's fencing token, which is the time of the claim. So
 * a successful attempt needs no extra write.
 */
@NullMarked
package dev.workhorse.internal.operations.spans;

import org.jspecify.annotations.NullMarked;
