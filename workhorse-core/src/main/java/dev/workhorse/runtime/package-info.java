/**
 * Builds, starts and stops Workhorse and its job stores.
 */
@NullMarked
package dev.workhorse.runtime;

import org.jspecify.annotations.NullMarked;
