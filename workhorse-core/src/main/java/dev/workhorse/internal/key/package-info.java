/**
 * Hashes keys with a secret, so that raw keys are never stored, and limits waits for
 * locked keys.
 */
@NullMarked
package dev.workhorse.internal.key;

import org.jspecify.annotations.NullMarked;
