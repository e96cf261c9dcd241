/**
 * Retries, redrives and dismisses dead letters.
 */
@NullMarked
package dev.workhorse.internal.operations.recovery;

import org.jspecify.annotations.NullMarked;
