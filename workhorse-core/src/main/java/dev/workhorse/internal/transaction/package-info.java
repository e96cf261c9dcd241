/**
 * Runs a call in the caller's transaction on the job database, or in a separate
 * transaction if the caller has none.
 */
@NullMarked
package dev.workhorse.internal.transaction;

import org.jspecify.annotations.NullMarked;
