/**
 * Implements waiting for job results and sending signals.
 * <p>
 * A signal is stored as an event whose name contains the id of its job. Nodes neither
 * dispatch nor prune these events.
 */
@NullMarked
package dev.workhorse.internal.workflow;

import org.jspecify.annotations.NullMarked;
