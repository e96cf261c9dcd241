/**
 * Holds the attempts of a node until their results are stored, and stores them.
 */
@NullMarked
package dev.workhorse.internal.worker.recording;

import org.jspecify.annotations.NullMarked;
