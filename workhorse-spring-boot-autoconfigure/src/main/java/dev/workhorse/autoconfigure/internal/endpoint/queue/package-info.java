/**
 * Routes for queues and their limits.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.queue;

import org.jspecify.annotations.NullMarked;
