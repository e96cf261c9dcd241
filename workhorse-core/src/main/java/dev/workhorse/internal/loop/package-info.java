/**
 * Background loops, and the threads and clock that they use.
 */
@NullMarked
package dev.workhorse.internal.loop;

import org.jspecify.annotations.NullMarked;
