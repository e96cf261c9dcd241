/**
 * Finds the job types, concurrency keys and nodes that have most of a backlog, of the
 * slots or of the failures, and the queues in which to pause a key. Shares come from
 * bounded samples, and only inform people.
 */
@NullMarked
package dev.workhorse.internal.operations.shares;

import org.jspecify.annotations.NullMarked;
