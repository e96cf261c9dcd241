/**
 * One attempt at a job: the worker's state, the handler's context, and the result.
 */
@NullMarked
package dev.workhorse.internal.worker.attempt;

import org.jspecify.annotations.NullMarked;
