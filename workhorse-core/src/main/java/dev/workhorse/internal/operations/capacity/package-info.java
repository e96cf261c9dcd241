/**
 * Reads how much work queues can do at once, and how much of that is in use.
 */
@NullMarked
package dev.workhorse.internal.operations.capacity;

import org.jspecify.annotations.NullMarked;
