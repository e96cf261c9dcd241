/**
 * Makes due jobs ready, creates the jobs of events, and polls for work that wake-ups have
 * missed.
 */
@NullMarked
package dev.workhorse.internal.worker.poll;

import org.jspecify.annotations.NullMarked;
