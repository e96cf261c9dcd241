/**
 * Implements waiting for results, and signals.
 */
@NullMarked
package dev.workhorse.internal.workflow;

import org.jspecify.annotations.NullMarked;
