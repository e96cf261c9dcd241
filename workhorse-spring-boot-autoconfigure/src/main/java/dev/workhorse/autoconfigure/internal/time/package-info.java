/**
 * Reads times from text.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.time;

import org.jspecify.annotations.NullMarked;
