/**
 * Code that exists only for earlier releases: for the keys that they stored, for their
 * nodes during a rolling upgrade, and for the guesses that their applications rely on.
 */
@NullMarked
package dev.workhorse.internal.legacy;

import org.jspecify.annotations.NullMarked;
