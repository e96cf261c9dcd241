/**
 * Works out where a job has spent its time, from what is stored about it anyway.
 */
@NullMarked
package dev.workhorse.internal.operations.spans;

import org.jspecify.annotations.NullMarked;
