/**
 * Explains why an application cannot start.
 */
@NullMarked
package dev.workhorse.autoconfigure.internal.startup;

import org.jspecify.annotations.NullMarked;
