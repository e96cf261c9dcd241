/**
 * Searches jobs in bounded steps, without an index of its own.
 */
@NullMarked
package dev.workhorse.internal.search;

import org.jspecify.annotations.NullMarked;
