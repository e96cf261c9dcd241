/**
 * Guesses that released applications rely on. Narrow one where it is wrong, but do not
 * extend it.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.legacy;

import org.jspecify.annotations.NullMarked;
