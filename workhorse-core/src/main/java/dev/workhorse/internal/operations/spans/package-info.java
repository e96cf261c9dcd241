/**
 * Works out where a job has spent its time, from what is stored about it anyway.
 * <p>
 * Failures and postponements add their times to the event that they write anyway, and a
 * suspension's fence is the time of its claim. So a success writes nothing for this.
 */
@NullMarked
package dev.workhorse.internal.operations.spans;

import org.jspecify.annotations.NullMarked;
