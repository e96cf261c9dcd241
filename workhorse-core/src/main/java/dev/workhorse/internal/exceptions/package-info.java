/**
 * Stores the exceptions that handlers have caught, and makes copies of them.
 */
@NullMarked
package dev.workhorse.internal.exceptions;

import org.jspecify.annotations.NullMarked;
