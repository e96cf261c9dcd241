/**
 * The {@code workhorse} endpoint.
 * <p>
 * An unknown JSON field in the body gets status 400 in requests that send a signal to a
 * job, act on a queue, or go to {@code /dead-letters}, {@code /bulk-actions} or
 * {@code /limits}. An action on a queue ignores the field {@code requestId}. A field that
 * contradicts the URL's path or query string always gets status 400. If a queue has no
 * jobs and no node works on it, an action on it answers with {@code warnings}, or with
 * status 400 if the queue's name differs from that of a known queue only in upper and
 * lower case.
 */
@NullMarked
package dev.workhorse.autoconfigure.actuate;

import org.jspecify.annotations.NullMarked;
