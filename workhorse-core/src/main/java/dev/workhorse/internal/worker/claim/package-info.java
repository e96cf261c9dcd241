/**
 * Claims jobs, in the order and within the limits of their queue, and forms batches.
 */
@NullMarked
package dev.workhorse.internal.worker.claim;

import org.jspecify.annotations.NullMarked;
