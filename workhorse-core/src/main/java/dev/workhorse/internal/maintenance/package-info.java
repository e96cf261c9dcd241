/**
 * Removes expired keys, finished jobs and other rows whose retention is over.
 */
@NullMarked
package dev.workhorse.internal.maintenance;

import org.jspecify.annotations.NullMarked;
