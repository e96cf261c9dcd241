/**
 * One attempt at a job: its context, its stage, and the result that it ends with.
 */
@NullMarked
package dev.workhorse.internal.worker.attempt;

import org.jspecify.annotations.NullMarked;
