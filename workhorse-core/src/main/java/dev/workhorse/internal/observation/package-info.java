/**
 * Notifies listeners, chains interceptors, stores trace contexts, and limits repeated log
 * messages.
 */
@NullMarked
package dev.workhorse.internal.observation;

import org.jspecify.annotations.NullMarked;
