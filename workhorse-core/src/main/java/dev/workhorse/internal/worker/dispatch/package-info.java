/**
 * Keeps the handler threads of each queue busy: decides when to claim, and how many jobs.
 */
@NullMarked
package dev.workhorse.internal.worker.dispatch;

import org.jspecify.annotations.NullMarked;
