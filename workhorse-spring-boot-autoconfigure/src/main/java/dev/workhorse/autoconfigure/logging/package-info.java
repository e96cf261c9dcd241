/**
 * Keeps the log lines of failed attempts.
 */
@NullMarked
package dev.workhorse.autoconfigure.logging;

import org.jspecify.annotations.NullMarked;
