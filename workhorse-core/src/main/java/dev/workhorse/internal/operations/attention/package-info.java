/**
 * Finds the problems that need an operator's attention, such as dead letters or late
 * queues, and rates each as a warning or an error.
 */
@NullMarked
package dev.workhorse.internal.operations.attention;

import org.jspecify.annotations.NullMarked;
