/**
 * The {@code workhorse} endpoint.
 * <p>
 * An unknown member in a request body gets status 400 for signals, {@code /dead-letters},
 * {@code /bulk-actions}, {@code /limits} and queues, except {@code requestId} on a queue.
 * A member that contradicts the path or the query always gets status 400. An action on a
 * queue without jobs and nodes answers with {@code warnings}, or with status 400 if its
 * name differs from that of a known queue only in upper and lower case.
 */
@NullMarked
package dev.workhorse.autoconfigure.actuate;

import org.jspecify.annotations.NullMarked;
