/**
 * Collects warnings about an application's set-up. Every other package may use this
 * package, so it imports none of them.
 */
@NullMarked
package dev.workhorse.internal.setup;

import org.jspecify.annotations.NullMarked;
