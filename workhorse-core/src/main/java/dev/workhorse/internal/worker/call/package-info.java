/**
 * Calls handlers for one attempt or a batch, under their timeouts and transactions.
 */
@NullMarked
package dev.workhorse.internal.worker.call;

import org.jspecify.annotations.NullMarked;
