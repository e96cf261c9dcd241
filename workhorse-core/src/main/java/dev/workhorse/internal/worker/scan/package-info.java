/**
 * Decides how far back repeated scans read, so that an old snapshot does not slow them.
 */
@NullMarked
package dev.workhorse.internal.worker.scan;

import org.jspecify.annotations.NullMarked;
