/**
 * Runs a call in the transaction that the caller has on the job database, or in its own.
 */
@NullMarked
package dev.workhorse.internal.transaction;

import org.jspecify.annotations.NullMarked;
