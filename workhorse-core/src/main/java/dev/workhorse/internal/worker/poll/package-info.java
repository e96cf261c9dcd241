/**
 * Makes due jobs ready, creates the jobs of events, and polls for work that no
 * notification has announced.
 */
@NullMarked
package dev.workhorse.internal.worker.poll;

import org.jspecify.annotations.NullMarked;
