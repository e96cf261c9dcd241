/**
 * Cancels and purges jobs. Operators and the worker share this code.
 */
@NullMarked
package dev.workhorse.internal.removal;

import org.jspecify.annotations.NullMarked;
