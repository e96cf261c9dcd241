/**
 * Code that exists only for compatibility with earlier releases: with the keys that they
 * stored, with their nodes during a rolling upgrade, and with lenient behavior that their
 * applications rely on.
 */
@NullMarked
package dev.workhorse.internal.legacy;

import org.jspecify.annotations.NullMarked;
