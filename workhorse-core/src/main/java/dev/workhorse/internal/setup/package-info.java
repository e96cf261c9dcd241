/**
 * Collects warnings about an application's set-up, and has the settings of the worker's
 * connections. Every other package may use this package, so it imports none of them.
 */
@NullMarked
package dev.workhorse.internal.setup;

import org.jspecify.annotations.NullMarked;
