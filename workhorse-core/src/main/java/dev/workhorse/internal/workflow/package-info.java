/**
 * Implements waiting for job results and sending signals.
 * <p>
 * A signal is stored as an event whose name contains the id of its job. Unlike other
 * events, they create no jobs for subscribers, and the clean-up of old events skips them.
 */
@NullMarked
package dev.workhorse.internal.workflow;

import org.jspecify.annotations.NullMarked;
