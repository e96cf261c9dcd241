/**
 * Makes due jobs ready, makes jobs of events, and polls for what wake-ups have missed.
 */
@NullMarked
package dev.workhorse.internal.worker.poll;

import org.jspecify.annotations.NullMarked;
