/**
 * Routes that list and recover dead letters.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.endpoint.recovery;

import org.jspecify.annotations.NullMarked;
