/**
 * Keeps eight days of figures by job type, for all nodes together.
 */
@NullMarked
package dev.workhorse.internal.history;

import org.jspecify.annotations.NullMarked;
