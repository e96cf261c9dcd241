/**
 * Decides what needs attention, and how much harm it does.
 */
@NullMarked
package dev.workhorse.internal.operations.attention;

import org.jspecify.annotations.NullMarked;
